import { cached } from "../../../../src/support/collections.ts"
import type { RunningTimeout } from "../../../serve/index.ts"
import { errorCode } from "../../../wire/kafka/errors.ts"
import type { ChaosCluster, ObservedRequest } from "../interface.ts"
import { offsetsTopic } from "../internal-topics.ts"
import type { DirectClient } from "./client.ts"
import type { RealMetadata } from "./metadata.ts"

interface ObservedGroup {
  offsets: ReturnType<ChaosCluster["committedOffsets"]>
  /** When the read of `offsets` began. */
  offsetsAt: number
  /** When each member was last known to be one. */
  readonly members: Map<string, number>
  /** Undefined until someone joins. */
  protocol?: "classic" | "consumer"
  sessionMs?: number
  rebalanceMs?: number
  isRebalancing?: boolean
}

/** The application's groups on real brokers. Its requests tell their timeouts, and the coordinator tells their members and offsets. */
export class GroupMirror {
  readonly #client: DirectClient
  readonly #metadata: RealMetadata
  readonly #groups = new Map<string, ObservedGroup>()
  /** With KIP-848, the broker sets the session timeout. */
  readonly #consumerSessionMs: number

  constructor(client: DirectClient, metadata: RealMetadata) {
    this.#client = client
    this.#metadata = metadata
    this.#consumerSessionMs = Number(client.servers.plan.settings?.["group.consumer.session.timeout.ms"] ?? 45_000)
  }

  /** Learns a group's protocol, its timeouts and its new members from a request that has passed the proxy. */
  see({ api, body, response }: ObservedRequest): void {
    if (api !== "JoinGroup" && api !== "ConsumerGroupHeartbeat") return
    const group = this.#groupOf(`${body.groupId}`)
    group.protocol = api === "JoinGroup" ? "classic" : "consumer"
    group.sessionMs = Number(body.sessionTimeoutMs ?? this.#consumerSessionMs)
    if (Number(body.rebalanceTimeoutMs) > 0) group.rebalanceMs = Number(body.rebalanceTimeoutMs)
    if (response?.memberId && !response.errorCode) group.members.set(`${response.memberId}`, performance.now())
  }

  committedOffsets(id: string): ObservedGroup["offsets"] {
    return this.#groupOf(id).offsets
  }

  memberIds(id: string): readonly string[] {
    return [...this.#groupOf(id).members.keys()]
  }

  timeouts(): RunningTimeout[] {
    return [...this.#groups].flatMap(([id, { members, sessionMs = 0, rebalanceMs = sessionMs, isRebalancing }]) => {
      const sessions = [...members.keys()].map((member) => ({
        kind: "session",
        key: `session ${member}`,
        id,
        ms: sessionMs,
        memberIds: [member],
      }))
      return isRebalancing
        ? [...sessions, { kind: "join", key: `join ${id}`, id, ms: rebalanceMs, memberIds: [] }]
        : sessions
    })
  }

  /** Returns whether the coordinator has told everything. */
  async refresh(): Promise<boolean> {
    const reads = [...this.#groups.keys()].flatMap((id) => [this.readOffsets(id), this.#readMembers(id)])
    return (await Promise.all(reads)).every(Boolean)
  }

  /**
   * Reads a group's committed offsets, and returns whether the coordinator has told them. Reads can overlap, so the
   * result of an older one is dropped.
   */
  async readOffsets(groupId: string): Promise<boolean> {
    const group = this.#groupOf(groupId)
    const broker = this.#metadata.find(offsetsTopic)?.leader
    const askedAt = performance.now()
    const response = await this.#client.ask(broker, "OffsetFetch", { groupId, topics: null })
    if (!broker || response?.errorCode !== 0) return false
    if (askedAt < group.offsetsAt) return true
    group.offsetsAt = askedAt
    group.offsets = response.topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(({ committedOffset }) => committedOffset >= 0)
        .map((one) => ({ partition: `${name}-${one.partitionIndex}`, offset: Number(one.committedOffset), broker })),
    )
    return true
  }

  async #readMembers(id: string): Promise<boolean> {
    const group = this.#groupOf(id)
    if (group.protocol === undefined) return true
    const broker = this.#metadata.find(offsetsTopic)?.leader
    const askedAt = performance.now()
    const response = await (group.protocol === "classic"
      ? this.#client.ask(broker, "DescribeGroups", { groups: [id] })
      : this.#client.ask(broker, "ConsumerGroupDescribe", { groupIds: [id] }))
    const described = response?.groups[0]
    if (described === undefined || ![0, errorCode("GROUP_ID_NOT_FOUND")].includes(described.errorCode)) return false
    for (const [member, knownAt] of group.members) if (knownAt < askedAt) group.members.delete(member)
    for (const { memberId } of described.members) group.members.set(memberId, askedAt)
    group.isRebalancing = /Rebalance|Reconciling/.test(described.groupState)
    return true
  }

  #groupOf(id: string): ObservedGroup {
    return cached(this.#groups, id, () => ({ offsets: [], offsetsAt: 0, members: new Map() }))
  }
}
