import { errorCode } from "../../../tools/wire/kafka/errors.ts"
import { editResponse, type FilterHooks, type ServerMutant } from "../server-mutant.ts"
import {
  afterWrite,
  type InterceptedWrite,
  ignoreErrors,
  refuse,
  swapProduceError,
  writeAnyway,
} from "./producer-hooks.ts"

const outOfOrder = "OUT_OF_ORDER_SEQUENCE_NUMBER"

/** Edits the responses to batches that the broker has accepted. `before` holds those that it accepted earlier under the same key. */
function afterAccepted(edit: (write: InterceptedWrite, before: readonly InterceptedWrite[]) => unknown): FilterHooks {
  const accepted = new Map<string, readonly InterceptedWrite[]>()
  return afterWrite((write) => {
    if (write.answer.errorCode !== 0) return
    const before = accepted.get(write.key) ?? []
    accepted.set(write.key, [...before, write])
    return edit(write, before)
  })
}

const firstValue = ({ batch }: InterceptedWrite): string => `${batch.records[0]?.value}`

const afterResent = (edit: (write: InterceptedWrite) => unknown): FilterHooks =>
  afterAccepted((write, before) => before.map(firstValue).includes(firstValue(write)) && edit(write))

export const idempotenceMutants: readonly ServerMutant[] = [
  {
    rule: "producers-get-an-id",
    wrong: "offers old versions of InitProducerId, and fails on them",
    hooks: () => ({
      InitProducerId: ({ version, forward }) =>
        version < 3 ? { errorCode: errorCode("UNKNOWN_SERVER_ERROR") } : forward(),
    }),
  },
  {
    rule: "producer-ids-are-distinct",
    wrong: "gives each producer the id 1",
    hooks: () => ({ InitProducerId: () => ({ producerId: 1n, producerEpoch: 0 }) }),
  },
  {
    rule: "next-sequence-is-written",
    wrong: "counts batches in place of records",
    hooks: () =>
      afterAccepted((write, before) => {
        const beganAtZero = before[0]?.batch.producer.sequence === 0
        if (beganAtZero && write.batch.producer.sequence > before.length) refuse(write, outOfOrder)
      }),
  },
  {
    rule: "resent-batches-are-written-once",
    wrong: "writes a batch again",
    hooks: () => afterResent(writeAnyway),
  },
  {
    rule: "resent-batches-are-written-once",
    wrong: "knows a duplicate only on the connection that has sent the batch",
    hooks() {
      const sockets = new Map<string, unknown>()
      return afterWrite((write) => {
        const batch = `${write.key} ${firstValue(write)}`
        const first = sockets.get(batch) ?? write.passing.socket
        sockets.set(batch, first)
        return first !== write.passing.socket && writeAnyway(write)
      })
    },
  },
  {
    rule: "resent-batches-are-acknowledged",
    wrong: "takes a batch that is sent again for one that is out of order",
    hooks: () => afterResent((write) => refuse(write, outOfOrder)),
  },
  {
    rule: "resent-batches-get-their-offset",
    wrong: "answers a batch that is sent again with DUPLICATE_SEQUENCE_NUMBER",
    hooks: () => afterResent((write) => refuse(write, "DUPLICATE_SEQUENCE_NUMBER")),
  },
  { rule: "sequence-gaps-are-refused", wrong: "writes batches in any order", hooks: () => ignoreErrors(outOfOrder) },
  {
    rule: "wrong-sequences-are-out-of-order",
    wrong: "calls a batch after a gap invalid",
    hooks: () => swapProduceError(outOfOrder, "INVALID_RECORD"),
  },
  {
    rule: "unknown-producers-may-begin-late",
    wrong: "fails on a first sequence that is not 0",
    hooks() {
      const known = new Set<string>()
      return afterWrite((write) => {
        if (!known.has(write.key) && write.batch.producer.sequence > 0) refuse(write, "UNKNOWN_SERVER_ERROR")
        known.add(write.key)
      })
    },
  },
  {
    rule: "new-epochs-begin-at-sequence-0",
    wrong: "takes only the epoch that InitProducerId has given",
    hooks: () => afterWrite((write) => write.batch.producer.epoch > 0 && refuse(write, "PRODUCER_FENCED")),
  },
  { rule: "old-epochs-are-refused", wrong: "ignores epochs", hooks: () => ignoreErrors("INVALID_PRODUCER_EPOCH") },
  {
    rule: "old-epochs-are-invalid",
    wrong: "answers an old epoch with PRODUCER_FENCED, as Kafka did before 2.7",
    hooks: () => swapProduceError("INVALID_PRODUCER_EPOCH", "PRODUCER_FENCED"),
  },
  {
    rule: "epochs-count-by-partition",
    wrong: "keeps one epoch of a producer for all partitions",
    hooks() {
      const epochs = new Map<bigint, number>()
      return afterWrite((write) => {
        const { id, epoch } = write.batch.producer
        if (epoch < (epochs.get(id) ?? 0)) refuse(write, "INVALID_PRODUCER_EPOCH")
        else epochs.set(id, epoch)
      })
    },
  },
  {
    rule: "producers-outlive-their-records",
    wrong: "forgets the producers of a topic when records are deleted",
    hooks() {
      const trimmed = new Set<string>()
      return {
        DeleteRecords: editResponse(({ topics }) => topics.map(({ name }) => trimmed.add(name))),
        ...afterWrite(
          (write) =>
            trimmed.has(write.topic) && write.batch.producer.sequence > 0 && refuse(write, "UNKNOWN_PRODUCER_ID"),
        ),
      }
    },
  },
  {
    rule: "new-topics-know-no-producer",
    wrong: "keeps sequences by the name of the topic",
    hooks: () =>
      afterAccepted((write, before) => {
        const { epoch, sequence } = write.batch.producer
        const others = before.filter((one) => one.batch.producer.epoch === epoch)
        if (sequence === 0 && others.length > 0 && !others.map(firstValue).includes(firstValue(write)))
          refuse(write, outOfOrder)
      }),
  },
]
