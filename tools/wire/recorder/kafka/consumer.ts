import type { RecordTuple } from "../../kafka/records.ts"
import type { RecordedOutcome } from "../history.ts"
import type { TopicPartitionName } from "./calls/call.ts"
import { commitOffset, fetchCommitted } from "./calls/groups.ts"
import { type FetchIsolation, fetchFrom, type LogBoundary, listOffsets } from "./calls/logs.ts"
import type { KafkaRouter } from "./router.ts"

type Polled = { readonly polled: { readonly [partition: TopicPartitionName]: readonly RecordTuple[] } }

const done = async () => ({ type: "ok" }) as const

/** A consumer that is given its partitions by `assign`. It begins each of them at the start of the log. */
export class RecordingConsumer {
  readonly #router: KafkaRouter
  readonly #isolation: FetchIsolation
  #positions = new Map<TopicPartitionName, number>()

  constructor(router: KafkaRouter, isolation: FetchIsolation) {
    this.#router = router
    this.#isolation = isolation
  }

  get partitions(): readonly TopicPartitionName[] {
    return [...this.#positions.keys()]
  }

  positionIn(partition: TopicPartitionName): number {
    return this.#positions.get(partition) ?? 0
  }

  async assign(partitions: readonly TopicPartitionName[]): Promise<void> {
    this.#positions = new Map(partitions.map((partition) => [partition, this.positionIn(partition)]))
    await this.#router.client.recordWork("assign", { partitions }, done)
  }

  async seek(partition: TopicPartitionName, offset: number): Promise<void> {
    this.#positions.set(partition, offset)
    await this.#router.client.recordWork("seek", { partition, offset }, done)
  }

  seekTo(partition: TopicPartitionName, at: LogBoundary): Promise<RecordedOutcome<unknown>> {
    const { client } = this.#router
    return client.recordWork("seek", { partition, at }, async () => {
      const ask = listOffsets(partition, at, this.#isolation)
      const response = await this.#router.atLeader(partition, (leader) => client.send(leader, ask))
      if (response.type !== "ok") return response
      this.#positions.set(partition, response.offset)
      return done()
    })
  }

  /** Fetches at most `limit` records from each partition. If one fetch fails, the poll fails and no position moves. */
  poll(limit: number, reading: { readonly final?: boolean } = {}): Promise<RecordedOutcome<Polled>> {
    const { client } = this.#router
    const isolation = this.#isolation
    return client.recordWork("poll", { isolation, ...reading }, async (): Promise<RecordedOutcome<Polled>> => {
      const positions = new Map<TopicPartitionName, number>()
      const polled: Record<TopicPartitionName, readonly RecordTuple[]> = {}
      for (const [partition, offset] of this.#positions) {
        const ask = fetchFrom(partition, offset, { isolation })
        const response = await this.#router.atLeader(partition, (leader) => client.send(leader, ask))
        if (response.type !== "ok") return response
        if (response.records.length > 0) polled[partition] = response.records.slice(0, limit)
        // The next position is the offset of the first record beyond the limit, or else the end of what was fetched.
        positions.set(partition, response.records[limit]?.[0] ?? response.next)
      }
      this.#positions = positions
      return { type: "ok", polled }
    })
  }
}

/** A group, and a partition whose offset in it nobody reads. */
export interface ProbedGroup {
  readonly id: string
  readonly spare: TopicPartitionName
}

/**
 * The offset of a group, and never an old one. A replaced coordinator responds with an old offset until it notices, but it cannot
 * acknowledge a commit. So a commit for the spare partition goes first.
 */
export function fetchLatestCommitted(
  router: KafkaRouter,
  { id, spare }: ProbedGroup,
  partition: TopicPartitionName,
  reading: { readonly final?: boolean } = {},
): Promise<RecordedOutcome<{ readonly offset: number }>> {
  const { client } = router
  return router.atCoordinator("group", id, async (coordinator) => {
    const probe = await client.record(coordinator, commitOffset(id, { partition: spare, offset: 0 }))
    return probe.type === "ok" ? client.record(coordinator, fetchCommitted(id, partition, reading)) : probe
  })
}
