import { z } from "zod"
import { common, count, label, type Operations, value } from "../read/event-fields.ts"
import type { HistoryEvent } from "../read/line.ts"

/** A partition as Kafka's tools write it: `orders-0`. */
const partition = z.string().regex(/^.+-\d+$/, "expected a topic and a number, such as orders-0")

/** Kafka answers -1 where it has no offset to give. */
const offset = z
  .int()
  .min(-1)
  .transform((given) => (given === -1 ? undefined : given))
  .optional()

/** Kafka calls acks=all -1 as well. */
const acks = z
  .union([z.enum(["all", "0", "1", "-1"]), z.literal([-1, 0, 1])])
  .transform((given) => (`${given}` === "-1" ? "all" : `${given}`) as "all" | "0" | "1")

type Record = readonly [offset: number, value: string, epoch?: number]

/** An offset, a value, and the leader epoch if it was recorded. */
const record = z
  .tuple([count, value])
  .rest(z.json())
  .transform(
    ([offset, data, epoch]): Record =>
      typeof epoch === "number" && epoch >= 0 ? [offset, data, epoch] : [offset, data],
  )

const produceRequest = common.extend({
  partition,
  acks: acks.default("all"),
  value,
  producer: z.looseObject({ id: z.int(), epoch: z.int() }).optional().meta({
    description: "Of an idempotent producer. A request with the same numbers sends the same record again.",
  }),
  sequence: z.int().optional(),
})
const produceAnswer = common.extend({ offset })

const fetchRequest = common.extend({
  partition,
  offset: count,
  final: z
    .boolean()
    .optional()
    .meta({ description: "Every fault is over, and the answer goes to the end of the log." }),
})
const fetchAnswer = common.extend({ records: z.array(record).optional(), highWatermark: offset })

const offsetsRequest = common.extend({ partition, at: z.enum(["latest", "earliest"]) })
const topicRequest = common.extend({ topic: label })

const metadataRequest = common.extend({ topics: z.array(label).optional() })
const metadataAnswer = common.extend({
  topics: z
    .array(
      z.looseObject({
        name: label,
        partitions: z.array(z.looseObject({ partition: count, leader: z.int().optional(), epoch: z.int().optional() })),
      }),
    )
    .optional()
    .meta({
      description: "What the broker believes of each partition: its leader (-1 for none) and the leader epoch.",
    }),
})
const epochEndRequest = common.extend({ partition, epoch: z.int() })

/** The operations of Kafka's clients that a history can show. */
export const kafkaOperations = {
  produce: { request: produceRequest, answer: produceAnswer },
  fetch: { request: fetchRequest, answer: fetchAnswer },
  offsets: { request: offsetsRequest, answer: produceAnswer },
  metadata: { request: metadataRequest, answer: metadataAnswer },
  "epoch-end": { request: epochEndRequest, answer: common },
  "init-producer": { request: common, answer: common },
  "create-topic": { request: topicRequest, answer: common },
  "delete-topic": { request: topicRequest, answer: common },
} as const satisfies Operations

type Fields = z.infer<typeof produceRequest> &
  z.infer<typeof fetchRequest> &
  z.infer<typeof fetchAnswer> &
  z.infer<typeof offsetsRequest> &
  z.infer<typeof topicRequest> & { readonly topics: readonly Topic[] }

type Topic = NonNullable<z.infer<typeof metadataAnswer>["topics"]>[number]

/** An event with the fields of its operation; those of others are absent. */
export type KafkaEvent = HistoryEvent & Partial<Fields>

const off = (description: string) => z.boolean().default(false).meta({ description })

export const kafkaSettings = z.strictObject({
  minInsyncReplicas: count.optional().meta({ description: "For people. The verdict does not depend on it." }),
  replicationFactor: count.optional().meta({ description: "For people. The verdict does not depend on it." }),
  uncleanElection: off("Whether a replica that lacks acknowledged records may lead (unclean.leader.election.enable)."),
  retries: off(
    "Whether producers without idempotence send records again by themselves, so that one can be there twice.",
  ),
  otherProducers: off("Whether there are records that no line of the history sends."),
  gaps: off("Whether offsets can be missing, as with transactions and compaction."),
})
export type KafkaSettings = z.infer<typeof kafkaSettings>
