import { always } from "../../../src/engine/index.ts"
import { brokerIn, type Kip966BrokerId, type Kip966State, leoOf } from "../../../src/model/published/kip-966/index.ts"
import { brokersOf } from "./brokers.ts"
import { committedRecord } from "./situations.ts"

const hasValue = (state: Kip966State, id: Kip966BrokerId, value: string): boolean =>
  brokerIn(state, id).log.some((record) => record.value === value)

/** Whether a running broker lacks committed records. What a stopped broker has is known only when it runs again. */
function isIncomplete(state: Kip966State, id: Kip966BrokerId): boolean {
  const broker = brokerIn(state, id)
  return broker.status === "RUNNING" && leoOf(broker) < state.seen.trueHwm
}

export const leaderCompleteness = always<Kip966State>({
  name: "LeaderCompletenessProperty",
  exercisedBy: committedRecord,
  says: "The controller's chosen leader, if running, has all committed and acknowledged records",
  cites: ["published.kip-966-leader-completeness"],
  broken(state) {
    const { leader } = state.partition
    const { trueHwm, acked } = state.seen
    if (trueHwm <= 1 || leader === null || brokerIn(state, leader).status !== "RUNNING") return null
    const lost = acked.find((value) => !hasValue(state, leader, value))
    if (!isIncomplete(state, leader) && lost === undefined) return null
    return { leader, logEnd: leoOf(brokerIn(state, leader)), highWatermark: trueHwm, lost: lost ?? null }
  },
})

export const leaderCandidateCompleteness = always<Kip966State>({
  name: "LeaderCandidateCompletenessProperty",
  exercisedBy: committedRecord,
  says: "All running ISR and ELR members have all committed records",
  cites: ["published.kip-966-leader-candidate-completeness"],
  broken(state) {
    const { isr, elr } = state.partition
    const broker = [...isr, ...elr].find((id) => isIncomplete(state, id))
    if (broker === undefined) return null
    return { broker, logEnd: leoOf(brokerIn(state, broker)), highWatermark: state.seen.trueHwm }
  },
})

export const noCommittedRecordLost = always<Kip966State>({
  name: "NoCommittedRecordLostGlobally",
  exercisedBy: committedRecord,
  says: "Every acknowledged record is on some broker, as long as fewer brokers than the minimum ISR lose their logs",
  cites: ["published.kip-966-no-committed-record-lost"],
  broken(state) {
    const lost = state.seen.acked.find((value) => !brokersOf(state).some((id) => hasValue(state, id, value)))
    return lost === undefined ? null : { lost }
  },
})
