import { afterHealing, always, type Property, sometimes } from "../../src/engine/property.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import { topicOf } from "../../src/model/broker/names.ts"
import { type OffsetsByPartition, partitionsIn } from "../../src/model/groups/coordinator/group.ts"
import {
  type ExactlyOnceSetup,
  type ExactlyOnceState,
  outputLog,
  producerOf,
} from "../../src/model/groups/exactly-once/setup.ts"
import { recordName } from "../../src/model/groups/history.ts"
import { groupAt } from "../../src/model/groups/state.ts"
import type { TxnLogRecord, TxnResult } from "../../src/model/transactions/entries.ts"
import type { LeaderLog } from "../../src/model/transactions/logs.ts"
import { listWrites } from "../../src/model/transactions/partition/stable-offset.ts"
import { upTo } from "../../src/model/up-to.ts"
import { inState } from "../define-situation.ts"

interface Output {
  /** Its input. */
  readonly record: string
  readonly partition: PartitionName
  readonly producerId: number
  readonly result: TxnResult | "open"
}

/** The outputs below the high watermark, each with the result of its transaction. */
function listOutputs({ logs }: ExactlyOnceState): readonly Output[] {
  const { entries, highWatermark } = logs[outputLog] as LeaderLog
  return listWrites(entries, highWatermark).map(({ written, closed }) => {
    const {
      source: partition,
      input: offset,
      producerId,
    } = written as TxnLogRecord & { source: PartitionName; input: number }
    return { record: recordName({ partition, offset }), partition, producerId, result: closed?.result ?? "open" }
  })
}

const listCommittedOutputs = (state: ExactlyOnceState): readonly Output[] =>
  listOutputs(state).filter(({ result }) => result === "commit")

const listRecordsBelow = (offsets: OffsetsByPartition, partitions = partitionsIn(offsets)): readonly string[] =>
  partitions.flatMap((partition) =>
    upTo(offsets[partition] ?? 0).map((next) => recordName({ partition, offset: next - 1 })),
  )

const findInputWithoutOutput = (records: readonly string[], outputs: readonly Output[]): string | undefined =>
  records.find((one) => !outputs.some(({ record }) => record === one))

/** Exactly-once processing from end to end. No fault exempts anything. */
export const exactlyOnceProperties = (setup: ExactlyOnceSetup): readonly Property<ExactlyOnceState>[] => [
  always({
    name: "one-output-per-input",
    exercisedBy: inState<ExactlyOnceState>("a committed output", (state) => listCommittedOutputs(state).length > 0),
    says: "No input record has two committed outputs, however its partition moves between the members",
    cites: ["offsets.member-check", "offsets.stable-fetch", "offsets.group-metadata"],
    broken(state) {
      const records = listCommittedOutputs(state).map(({ record }) => record)
      const record = records.find((one, at) => records.indexOf(one) < at)
      return record === undefined ? null : { record }
    },
  }),
  always({
    name: "offsets-follow-outputs",
    exercisedBy: inState<ExactlyOnceState>(
      "a committed offset",
      (state) => listRecordsBelow(groupAt(state, 0).offsets).length > 0,
    ),
    says: "Each input record below the group's committed offset has an output that is not aborted",
    cites: ["offsets.in-transaction", "offsets.rewind"],
    broken(state) {
      const outputs = listOutputs(state).filter(({ result }) => result !== "abort")
      const record = findInputWithoutOutput(listRecordsBelow(groupAt(state, 0).offsets), outputs)
      return record === undefined ? null : { record }
    },
  }),
  afterHealing({
    name: "every-input-gets-an-output",
    exercisedBy: inState<ExactlyOnceState>(
      "an input record for a running instance",
      (state) => listSubscribedInputs(setup, state).length > 0,
    ),
    says: "Once faults stop, each input record that a running instance subscribes to has a readable output and a committed offset",
    cites: ["offsets.application", "offsets.rewind"],
    broken(state) {
      const inputs = listSubscribedInputs(setup, state)
      const record = findInputWithoutOutput(inputs, listReadableOutputs(state))
      if (record !== undefined) return { record, what: "an output that consumers can read" }
      const uncommitted = inputs.find((one) => !listRecordsBelow(groupAt(state, 0).offsets).includes(one))
      return uncommitted === undefined ? null : { record: uncommitted, what: "a committed offset" }
    },
  }),
  ...goals(setup),
]

function listSubscribedInputs(setup: ExactlyOnceSetup, state: ExactlyOnceState): readonly string[] {
  const topics = setup.names.flatMap((name) => state.consumers[name]?.topics ?? [])
  return listRecordsBelow(
    state.ends,
    partitionsIn(state.ends).filter((one) => topics.includes(topicOf(one))),
  )
}

/** An open transaction hides all later outputs from read_committed consumers. */
function listReadableOutputs(state: ExactlyOnceState): readonly Output[] {
  const outputs = listOutputs(state)
  const open = outputs.findIndex(({ result }) => result === "open")
  return outputs.filter(({ result }, at) => result === "commit" && (open < 0 || at < open))
}

/** These goals show that runs interleave rebalances with transactions. */
const goals = (setup: ExactlyOnceSetup): readonly Property<ExactlyOnceState>[] => [
  sometimes({
    name: "two-instances-process-a-partition",
    says: "Two instances commit outputs for records of one partition",
    reached: (_, state) =>
      listCommittedOutputs(state).some((one, _at, all) =>
        all.some(({ partition, producerId }) => partition === one.partition && producerId !== one.producerId),
      ),
  }),
  sometimes({
    name: "the-group-fences-a-transaction",
    says: "The group coordinator rejects the offset in a transaction, because its consumer has missed a rebalance",
    reached: (_, { history }) =>
      Object.values(history.producerErrors).some(
        (error) => error === "UNKNOWN_MEMBER_ID" || error === "ILLEGAL_GENERATION",
      ),
  }),
  sometimes({
    name: "a-new-owner-waits-for-a-transaction",
    says: "A consumer cannot start its new partition, because another instance's transaction has a pending offset for it",
    reached: (_, state) =>
      groupAt(state, 0).pending.some(({ partition, producerId }) =>
        setup.names.some((name) => {
          const own = state.consumers[name]
          const producer = state.producers[producerOf(setup, name)]
          return (
            own?.owned.includes(partition) &&
            !(partition in own.positions) &&
            producer?.identity?.producerId !== producerId
          )
        }),
      ),
  }),
  sometimes({
    name: "an-aborted-input-is-processed-again",
    says: "An input record has an aborted and a committed output. So effects outside Kafka can still happen twice",
    reached: (_, state) =>
      listOutputs(state).some(
        (one) => one.result === "abort" && listCommittedOutputs(state).some(({ record }) => record === one.record),
      ),
  }),
]
