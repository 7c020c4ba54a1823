// Follows `delete-records`, and raises the `start` of a partition to the offset below which records may be gone.

import type { OperationLines } from "../../checker.ts"
import type { HistoryLine } from "../../read/line.ts"
import type { KafkaEvent } from "../events.ts"
import { type KafkaCheckerState, type PartitionHistory, partitionOf } from "./partition.ts"

interface RecordDeletions {
  onRequest(line: HistoryLine<KafkaEvent>): void
  onResponse(line: HistoryLine<KafkaEvent>, by: OperationLines): void
  /** Call this before the rules run. */
  end(): void
}

export function newRecordDeletions(cluster: KafkaCheckerState): RecordDeletions {
  /** The requests that delete up to the high watermark, by their line. `until` is the line by which one has taken effect. */
  const upToTheEnd = new Map<number, { readonly partition: PartitionHistory; until: number }>()
  return {
    onRequest({ number, event }) {
      const partition = partitionOf(cluster, event.partition as string)
      partition.start = Math.max(partition.start, event.offset ?? partition.sent)
      if (event.offset === undefined) upToTheEnd.set(number, { partition, until: Number.POSITIVE_INFINITY })
    },
    onResponse({ number, event }, [request]) {
      const deletion = upToTheEnd.get(request as number)
      if (deletion !== undefined && event.type !== "info") deletion.until = number
    },
    // Markers and other producers take offsets too, so the high watermark can be above the number of records sent.
    // Each record that was sent before the deletion took effect may be gone.
    end() {
      const latest = new Map<PartitionHistory, number>()
      for (const { partition, until } of upToTheEnd.values())
        latest.set(partition, Math.max(until, latest.get(partition) ?? 0))
      cluster.notes.count(
        "endlessDeletions",
        [...latest.values()].filter((until) => until === Number.POSITIVE_INFINITY).length,
      )
      for (const [partition, until] of latest)
        for (const { offset, batch, by } of partition.log.entries.values())
          if ((batch?.sentAt ?? (by[0] as number)) < until) partition.start = Math.max(partition.start, offset + 1)
    },
  }
}
