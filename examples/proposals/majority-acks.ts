// Proposal: acknowledge a record as soon as a majority of the replicas has it, so that one slow follower delays no producer.
// It loses records, because the controller can elect any member of the ISR, and does not know which ones have the record.
import type { Rules } from "quorate"

export const rules: Rules = {
  acknowledge(input, original) {
    const { replicas, logEndOffsets, offset, minInsyncReplicas } = input
    const holders = replicas.filter((replica) => (logEndOffsets[replica] ?? 0) > offset)
    const isMajority = holders.length > replicas.length / 2
    return isMajority && holders.length >= minInsyncReplicas ? "acknowledge" : original(input)
  },
}
