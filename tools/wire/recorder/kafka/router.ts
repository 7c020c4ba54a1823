import type { keyTypes } from "../../kafka/field-codes.ts"
import type { RecordedOutcome } from "../history.ts"
import { splitPartitionName, type TopicPartitionName } from "./calls/call.ts"
import { findCoordinator } from "./calls/groups.ts"
import { metadata, type TopicLeaders } from "./calls/topics.ts"
import type { KafkaCallResult, KafkaClient } from "./client.ts"

type Send<Observed> = (server: number) => Promise<RecordedOutcome<Observed>>

/** Finds the leaders and the coordinators for a client. After a request that did not succeed, it looks them up again. */
export class KafkaRouter {
  readonly client: KafkaClient
  readonly #brokers: readonly number[]
  readonly #leaders = new Map<string, { readonly leader: number; readonly epoch: number }>()
  readonly #stale = new Set<TopicPartitionName>()
  readonly #coordinators = new Map<string, number>()
  #turn = 0

  constructor(client: KafkaClient, brokers: readonly number[]) {
    this.client = client
    this.#brokers = brokers
  }

  /** Each call returns the next broker in turn. */
  anyBroker(): number {
    this.#turn += 1
    return this.#brokers[this.#turn % this.#brokers.length] ?? -1
  }

  /** Remembers the leaders in a Metadata response, except those with an older leader epoch than it knows already. */
  learn(response: KafkaCallResult<TopicLeaders>): void {
    for (const { name, partitions } of response.type === "ok" ? response.topics : [])
      for (const { partition, leader, epoch } of partitions) {
        const key = `${name}-${partition}`
        if (epoch >= (this.#leaders.get(key)?.epoch ?? epoch)) this.#leaders.set(key, { leader, epoch })
      }
  }

  leaderOf(partition: TopicPartitionName): number | undefined {
    const leader = this.#leaders.get(partition)?.leader ?? -1
    return leader < 0 ? undefined : leader
  }

  async atLeader<Observed>(partition: TopicPartitionName, send: Send<Observed>): Promise<RecordedOutcome<Observed>> {
    if (this.#stale.delete(partition) || !this.#leaders.has(partition))
      this.learn(await this.client.send(this.anyBroker(), metadata([splitPartitionName(partition)[0]])))
    const outcome = await send(this.leaderOf(partition) ?? this.anyBroker())
    if (outcome.type !== "ok") this.#stale.add(partition)
    return outcome
  }

  async atCoordinator<Observed>(
    type: keyof typeof keyTypes,
    key: string,
    send: Send<Observed>,
  ): Promise<RecordedOutcome<Observed>> {
    const name = `${type} ${key}`
    const known = this.#coordinators.get(name)
    const found =
      known === undefined
        ? await this.client.send(this.anyBroker(), findCoordinator(type, key))
        : ({ type: "ok", coordinator: known } as const)
    if (found.type !== "ok") return found
    const outcome = await send(found.coordinator)
    if (outcome.type === "ok") this.#coordinators.set(name, found.coordinator)
    else this.#coordinators.delete(name)
    return outcome
  }
}
