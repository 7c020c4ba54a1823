import type { OperationLines } from "../../checker.ts"
import type { KafkaEvent } from "../events.ts"
import { type KafkaCheckerState, partitionOf } from "./partition.ts"

/** Takes the responses to `metadata`. No two may name different leaders for one epoch. */
export function newLeaderTracker(cluster: KafkaCheckerState): (response: KafkaEvent, by: OperationLines) => void {
  const named = new Map<string, { readonly leader: number; readonly by: OperationLines }>()
  return ({ topics = [] }, by) => {
    for (const { name, partitions } of topics)
      for (const { partition: index, leader = -1, epoch = -1 } of partitions) {
        const { name: part, deletions } = partitionOf(cluster, `${name}-${index}`)
        // After a request to delete the topic, it may have been created again, and nobody knows which of the two a broker
        // means.
        if (leader < 0 || epoch < 0 || deletions.length > 0) continue
        const known = named.get(`${part} ${epoch}`)
        if (known === undefined) named.set(`${part} ${epoch}`, { leader, by })
        else if (known.leader !== leader) {
          const allowed = `leader ${known.leader} in epoch ${epoch}`
          cluster.violations.add({ property: "one-leader-per-epoch", part, matters: [known.by, by], allowed })
        }
      }
  }
}
