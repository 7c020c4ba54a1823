import { type Action, action } from "../../../engine/model.ts"
import { eachBroker, type Kip966BrokerChoice } from "./choices.ts"
import type { Kip966Config } from "./config.ts"
import { committedEnd, raiseHighWatermark } from "./high-watermark.ts"
import { brokerIn, type Kip966Broker, type Kip966State, leoOf } from "./state.ts"

/** The values that producers write, each one once. */
const allValues = ["A", "B", "C"]

/**
 * A leader accepts a record if its maximal ISR, which includes the members of a pending ISR change, has `minIsr`
 * members. Offsets start at 1. `firstWritten` is the first offset for which this leader owes a response, and
 * `seen.sent` lists the values that producers have written.
 */
export const writeActions = (config: Kip966Config): readonly Action<Kip966State>[] => [
  action<Kip966State, Kip966BrokerChoice & { readonly value: string }>("WriteRecordToLeader", {
    kind: "workload",
    cites: ["published.kip-966-write-record-to-leader"],
    choices: eachBroker(config).flatMap(({ broker }) =>
      allValues.slice(0, config.values).map((value) => ({ broker, value })),
    ),
    guard(state, { broker, value }) {
      if (state.seen.sent.includes(value)) return false
      const { partitionStatus, status, metadata } = brokerIn(state, broker)
      return partitionStatus === "Leader" && status === "RUNNING" && metadata.maximalIsr.length >= config.minIsr
    },
    effect(draft, { broker: id, value }) {
      const leader = brokerIn(draft, id)
      const offset = leoOf(leader)
      const { leaderEpoch, isr, maximalIsr } = leader.metadata
      leader.log.push({ epoch: leaderEpoch, offset, value })
      leader.firstWritten ??= offset
      draft.seen.sent = [...draft.seen.sent, value].sort()
      // The specification does not commit the first record of a log in the step that writes it.
      if (offset === 1) return
      const end = committedEnd(id, offset + 1, maximalIsr, leader.replicaState as Kip966Broker["replicaState"])
      raiseHighWatermark(draft, id, isr, end, config)
    },
  }),
]
