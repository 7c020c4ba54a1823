import { afterHealing, always, type Property, sometimes } from "../../src/engine/property.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import { topicOf } from "../../src/model/broker/names.ts"
import { type Offsets, partitionsIn } from "../../src/model/groups/coordinator/group.ts"
import {
  type ExactlyOnce,
  type ExactlyOnceWorld,
  outputLog,
  producerOf,
} from "../../src/model/groups/exactly-once/world.ts"
import { recordName } from "../../src/model/groups/history.ts"
import { groupAt } from "../../src/model/groups/state.ts"
import type { Result, Written } from "../../src/model/transactions/entries.ts"
import type { LeaderLog } from "../../src/model/transactions/logs.ts"
import { writesIn } from "../../src/model/transactions/partition/stable-offset.ts"
import { upTo } from "../../src/model/up-to.ts"

interface Output {
  /** Its input. */
  readonly record: string
  readonly partition: PartitionName
  readonly producerId: number
  readonly result: Result | "open"
}

/** The outputs below the high watermark, each with the result of its transaction. */
function outputsIn({ logs }: ExactlyOnce): readonly Output[] {
  const { entries, highWatermark } = logs[outputLog] as LeaderLog
  return writesIn(entries, highWatermark).map(({ written, closed }) => {
    const {
      source: partition,
      input: offset,
      producerId,
    } = written as Written & { source: PartitionName; input: number }
    return { record: recordName({ partition, offset }), partition, producerId, result: closed?.result ?? "open" }
  })
}

const committedIn = (state: ExactlyOnce): readonly Output[] =>
  outputsIn(state).filter(({ result }) => result === "commit")

const recordsBelow = (offsets: Offsets, partitions = partitionsIn(offsets)): readonly string[] =>
  partitions.flatMap((partition) =>
    upTo(offsets[partition] ?? 0).map((next) => recordName({ partition, offset: next - 1 })),
  )

const firstWithout = (records: readonly string[], outputs: readonly Output[]): string | undefined =>
  records.find((one) => !outputs.some(({ record }) => record === one))

/** Exactly-once processing from end to end. No fault exempts anything. */
export const exactlyOnceProperties = (world: ExactlyOnceWorld): readonly Property<ExactlyOnce>[] => [
  always({
    name: "one-output-per-input",
    says: "No input record has two committed outputs, however its partition moves between the members",
    cites: ["offsets.member-check", "offsets.stable-fetch", "offsets.group-metadata"],
    broken(state) {
      const records = committedIn(state).map(({ record }) => record)
      const record = records.find((one, at) => records.indexOf(one) < at)
      return record === undefined ? null : { record }
    },
  }),
  always({
    name: "offsets-follow-outputs",
    says: "Each input record below the group's committed offset has an output that is not aborted",
    cites: ["offsets.in-transaction", "offsets.rewind"],
    broken(state) {
      const outputs = outputsIn(state).filter(({ result }) => result !== "abort")
      const record = firstWithout(recordsBelow(groupAt(state, 0).offsets), outputs)
      return record === undefined ? null : { record }
    },
  }),
  afterHealing({
    name: "every-input-gets-an-output",
    says: "Once faults stop, each input record that a running instance subscribes to has a readable output and a committed offset",
    cites: ["offsets.application", "offsets.rewind"],
    broken(state) {
      const topics = world.names.flatMap((name) => state.consumers[name]?.topics ?? [])
      const inputs = recordsBelow(
        state.ends,
        partitionsIn(state.ends).filter((one) => topics.includes(topicOf(one))),
      )
      const record = firstWithout(inputs, readableIn(state))
      if (record !== undefined) return { record, what: "an output that consumers can read" }
      const uncommitted = inputs.find((one) => !recordsBelow(groupAt(state, 0).offsets).includes(one))
      return uncommitted === undefined ? null : { record: uncommitted, what: "a committed offset" }
    },
  }),
  ...goals(world),
]

/** An open transaction hides all later outputs from read_committed consumers. */
function readableIn(state: ExactlyOnce): readonly Output[] {
  const outputs = outputsIn(state)
  const open = outputs.findIndex(({ result }) => result === "open")
  return outputs.filter(({ result }, at) => result === "commit" && (open < 0 || at < open))
}

/** These goals show that runs interleave rebalances with transactions. */
const goals = (world: ExactlyOnceWorld): readonly Property<ExactlyOnce>[] => [
  sometimes({
    name: "two-instances-process-a-partition",
    says: "Two instances commit outputs for records of one partition",
    reached: (_, state) =>
      committedIn(state).some((one, _at, all) =>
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
        world.names.some((name) => {
          const own = state.consumers[name]
          const producer = state.producers[producerOf(world, name)]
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
      outputsIn(state).some(
        (one) => one.result === "abort" && committedIn(state).some(({ record }) => record === one.record),
      ),
  }),
]
