// The schema of a recording's file. It has one JSON object on each line: first the cluster, and then one line for each
// round, with the round's move and the fields that have changed.

import * as z from "zod"
import { formatName } from "../../../src/formats/stored/formats.ts"

export const recordingFormat = formatName("tape")

/** The model has at most so many brokers, and so many servers in a quorum. */
const serversMax = 7

const id = z.int().min(1).max(serversMax)
const count = z.int().min(0)
const brokerKey = z.string().regex(/^[1-7]$/, "the id of a broker")
const ids = z.array(id)
/** A request may name a broker that does not exist, to see it rejected. */
const requested = z.array(z.int())
const errorName = z.string().regex(/^\w+$/, "the name of an error, such as NOT_ENOUGH_REPLICAS")
const topicName = z.string().regex(/^(?!__proto__$)[\w.-]{1,249}$/, "the name of a topic")

/** The first line of a recording. */
export const headLine = z.strictObject({
  format: z.literal(recordingFormat),
  cluster: z.strictObject({
    release: z.string().regex(/^kafka-\d+(\.\d+){2,3}$/, "a release such as kafka-4.4.0"),
    mode: z.enum(["kraft", "zookeeper"]),
    brokers: id,
    quorum: id,
    hasRelays: z.literal(true).exactOptional(),
  }),
  seed: z.int().exactOptional(),
})

const partition = count.exactOptional()
const settings = { minInsyncReplicas: z.int(), uncleanElection: z.boolean() }

const request = z.discriminatedUnion("is", [
  z.strictObject({
    is: z.literal("write"),
    partition,
    record: z.int().min(1),
    acks: z.literal(1).exactOptional(),
    to: id.exactOptional(),
  }),
  z.strictObject({ is: z.literal("reassign"), partition, replicas: requested }),
  z.strictObject({ is: z.enum(["cancel", "elect-preferred", "elect-unclean"]), partition }),
  z.strictObject({
    is: z.literal("configure"),
    minInsyncReplicas: settings.minInsyncReplicas.exactOptional(),
    uncleanElection: settings.uncleanElection.exactOptional(),
  }),
  z.strictObject({ is: z.literal("add-partition"), replicas: requested.exactOptional() }),
  z.strictObject({ is: z.literal("create"), assignment: z.array(requested), ...settings }),
  z.strictObject({ is: z.literal("delete") }),
])

/** The fields of a partition that differ from the last time it was seen. */
const changedFields = z.strictObject({
  leader: id.nullable().exactOptional(),
  epoch: z.int().min(-1).exactOptional(),
  isr: ids.exactOptional(),
  replicas: ids.exactOptional(),
  adding: ids.exactOptional(),
  removing: ids.exactOptional(),
  elr: ids.exactOptional(),
  logs: z.record(brokerKey, z.array(count)).exactOptional(),
  end: z.union([z.int(), errorName]).nullable().exactOptional(),
  staleLeaders: z.record(brokerKey, z.union([z.int(), errorName])).exactOptional(),
})

/** Every other line is a round. It has only what differs from the round before. */
export const roundLine = z.strictObject({
  server: z
    .strictObject({
      is: z.enum(["kill", "stop", "start", "start-empty", "pause", "resume", "cut", "heal"]),
      role: z.enum(["broker", "quorum"]),
      id,
      from: z.enum(["quorum", "brokers", "all"]).exactOptional(),
    })
    .refine(
      ({ is, from }) => (is === "cut") === (from !== undefined),
      "expected `from` in a cut, and in no other event",
    )
    .exactOptional(),
  requests: z.record(topicName, request).exactOptional(),
  /** The responses other than `NONE`. */
  errors: z.record(topicName, errorName).exactOptional(),
  /** The topics that have changed, with all their partitions. A topic that is gone is null. */
  changed: z.record(topicName, z.array(changedFields).nullable()).exactOptional(),
  /** Nobody could describe the topics. */
  unseen: z.literal(true).exactOptional(),
  controller: id.exactOptional(),
  quorumLeader: id.exactOptional(),
  lockedOut: ids.exactOptional(),
})

export type RoundLine = z.output<typeof roundLine>
