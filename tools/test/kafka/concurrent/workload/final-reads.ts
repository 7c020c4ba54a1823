// The final reads of the concurrent phase. They show the checker what each partition and each group has in the end, so
// that it can tell a lost record from one that nobody has read.

import { setTimeout as sleep } from "node:timers/promises"
import type { RecordTuple } from "../../../../wire/kafka/records.ts"
import type { RecordedOutcome } from "../../../../wire/recorder/history.ts"
import type { TopicPartitionName } from "../../../../wire/recorder/kafka/calls/call.ts"
import {
  type FetchIsolation,
  fetchFrom,
  type PartitionPosition,
  produce,
} from "../../../../wire/recorder/kafka/calls/logs.ts"
import { fetchLatestCommitted, type ProbedGroup, RecordingConsumer } from "../../../../wire/recorder/kafka/consumer.ts"
import type { KafkaRouter } from "../../../../wire/recorder/kafka/router.ts"
import { type PhaseDeadline, startTimer } from "../../../concurrent/deadline.ts"

const final = true

/** No workload writes so many records to a partition. */
const mostRecords = 200_000

/** Writes one more record. Once a leader has acknowledged it, the leader shows all records before it. */
export function writeOne(
  router: KafkaRouter,
  partition: TopicPartitionName,
  deadline: PhaseDeadline,
): Promise<{ readonly offset: number }> {
  const { client } = router
  return deadline.retry(`a write to ${partition}`, () =>
    router.atLeader(partition, (leader) => client.record(leader, produce(partition, client.newValues(1)))),
  )
}

/** Reads a partition to its end, by fetches and by polls. Readers may get the last record `lag` milliseconds late. */
export async function readPartition(
  router: KafkaRouter,
  partition: TopicPartitionName,
  lag: number,
  deadline: PhaseDeadline,
): Promise<void> {
  let { offset: last } = await writeOne(router, partition, deadline)
  const what = `a read of ${partition}`
  // Whether both fetches have reached the last record. Only then is the partition read once more, by a consumer's
  // polls.
  let isWhole = true
  for (const isolation of ["read_uncommitted", "read_committed"] as const) {
    const { next } = await deadline.retry(what, () =>
      router.client.recordWork("fetch", { partition, offset: 0, isolation, final }, () =>
        fetchAll(router, { partition, offset: last }, isolation, lag),
      ),
    )
    isWhole &&= next > last
    // A write that got no response may have come even later.
    last = Math.max(last, next - 1)
  }
  if (!isWhole) return

  const consumer = new RecordingConsumer(router, "read_committed")
  await consumer.assign([partition])
  await deadline.retry(what, async () => {
    // The loop ends if a poll does not move the position. Only a poll that begins beyond the last record is marked
    // `final`, because an earlier one may be empty after reading nothing but aborted records.
    for (let from = -1; from < consumer.positionIn(partition);) {
      from = consumer.positionIn(partition)
      const response = await consumer.poll(1000, from > last ? { final } : {})
      if (response.type !== "ok" || from > last) return response
    }
    return { type: "ok" }
  })
}

/**
 * Fetches from offset 0 until it has passed `last`, or has made no progress for `lag` milliseconds. A server may answer
 * in pages. The history gets them as one read, so that the checker sees a hole between two pages.
 */
async function fetchAll(
  router: KafkaRouter,
  { partition, offset: last }: PartitionPosition,
  isolation: FetchIsolation,
  lag: number,
): Promise<RecordedOutcome<{ readonly records: readonly RecordTuple[]; readonly next: number }>> {
  let records: readonly RecordTuple[] = []
  let next = 0
  for (let isStuck = startTimer(lag); next <= last;) {
    const wasStuck = isStuck()
    const page = await router.atLeader(partition, (leader) =>
      router.client.send(leader, fetchFrom(partition, next, { isolation })),
    )
    if (page.type !== "ok") return page
    records = records.concat(page.records)
    if (records.length > mostRecords) return { type: "fail", error: "too many records" }
    if (page.next > next) isStuck = startTimer(lag)
    else if (wasStuck) break
    else await sleep(20)
    next = page.next
  }
  return { type: "ok", records, next }
}

export async function readOffsets(
  router: KafkaRouter,
  group: ProbedGroup,
  partitions: readonly TopicPartitionName[],
  deadline: PhaseDeadline,
): Promise<void> {
  for (const partition of partitions)
    await deadline.retry(`the offsets of ${group.id}`, () => fetchLatestCommitted(router, group, partition, { final }))
}
