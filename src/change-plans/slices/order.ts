// Whether it can matter which replica of a partition comes first. If not, one run stands for all orders.
//
// It cannot matter while brokers stop one at a time, each stop is noticed by a working quorum, and only a replica that
// has all acknowledged records can be elected. `laws.slow.test.ts` compares the orders.

import type { Failure } from "../steps/failures.ts"
import type { Slice } from "./slice.ts"

/** The requests whose effect does not depend on the order of the replicas. */
const anyOrder =
  /^(reassign|set-min-isr|create-topic|delete-topic|(add|unregister)-broker|(add|remove)-controller|write)$/

export function dependsOnOrder(
  { settings, nodes, halves }: Slice,
  failures: readonly Failure[],
  voters: number,
): boolean {
  if (settings.isUnclean || nodes.length > 0 || failures.some(({ outage }) => outage.length > 1)) return true
  // 1 if the unplanned failure can hit a voter.
  const mayFail = Number(failures.some(({ outage }) => outage[0]?.server.kind !== "broker"))
  // The loop follows the plan. A voter is absent from its stop until a wait for `caught-up` after its start, and `size` is the
  // number of voters.
  const [stoppedBrokers, absentVoters, startedVoters, removedVoters] = [1, 2, 3, 4].map(() => new Set<number>()) as [
    Set<number>,
    Set<number>,
    Set<number>,
    Set<number>,
  ]
  let [size, isInSync] = [voters, true]
  for (const { operations = [], waitsFor } of halves) {
    if (operations.filter(({ server }) => server?.kind === "broker").length > 1) return true
    if (waitsFor === "in-sync") isInSync = true
    if (waitsFor === "caught-up") for (const id of startedVoters) absentVoters.delete(id)
    for (const { does, call, server } of operations) {
      if (server === undefined) {
        if (!anyOrder.test(call.name) && !(call.name === "elect-preferred" && isInSync)) return true
        if (call.name === "reassign") isInSync = false
        if (call.name === "remove-controller") removedVoters.add(Number(call.args[0]))
        size += Number(call.name === "add-controller") - Number(call.name === "remove-controller")
      } else if (server.kind === "broker") {
        isInSync = false
        stoppedBrokers[does === "stop" ? "add" : "delete"](server.id)
      } else {
        absentVoters.add(server.id)
        startedVoters[does === "stop" ? "delete" : "add"](server.id)
      }
    }
    const absent = [...absentVoters].filter((id) => !removedVoters.has(id)).length
    // Without a quorum, a partition is offline only if the broker that is down has led it.
    if (2 * (absent + (stoppedBrokers.size > 0 ? mayFail : 0)) >= size) return true
  }
  return false
}
