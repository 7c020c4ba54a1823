// Maps the groups and members of the model to the real ids of one run, and remembers how to remove them.

import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type { RequestingMember } from "../../../strict/kafka/operations/offsets.ts"
import type { KafkaRunLink } from "../link.ts"

/** A group, and the ids of the members that the model calls m1, m2 and so on. */
export class TestedGroup {
  readonly id: string
  readonly memberIds = new Map<string, string>()
  /** Its members use JoinGroup, and not the heartbeats of KIP-848. */
  isClassic = false
  /** The last assignment of each member of KIP-848. */
  readonly assigned = new Map<string, readonly number[]>()
  /** The members that have joined and not left, each with the request that makes it leave. */
  readonly exits = new Map<string, (link: KafkaRunLink) => Promise<unknown>>()
  /** The joins that were sent. One may still wait, and add a member when the others have left. */
  readonly joins: Promise<unknown>[] = []

  constructor(id: string) {
    this.id = id
  }

  /** An id that we do not know stays as it is. */
  nameOf(memberId: string): string {
    return [...this.memberIds].find(([, id]) => id === memberId)?.[0] ?? memberId
  }

  /** The fields with which a request names the group and its sender. */
  identify({ name, instance }: Pick<RequestingMember, "name" | "instance">): Identity {
    return { groupId: this.id, memberId: this.memberIds.get(name) ?? "", groupInstanceId: instance ?? null }
  }

  /** Sends a request to the coordinator, and again while that is not ready. */
  ask<Given extends StrictResponse<object>>(
    link: KafkaRunLink,
    send: (broker: number) => Promise<Given>,
  ): Promise<Given | { readonly error: string }> {
    return link.atCoordinator("group", this.id, send)
  }

  /**
   * Lets all members leave, so that the group can be deleted. It does so twice, because a join that still waited may
   * add a member after the first pass.
   */
  async empty(link: KafkaRunLink): Promise<void> {
    for (const exit of this.exits.values()) await exit(link)
    await Promise.allSettled(this.joins)
    for (const exit of this.exits.values()) await exit(link)
  }
}

interface Identity {
  readonly groupId: string
  readonly memberId: string
  readonly groupInstanceId: string | null
}

/** The groups of a run, by the names that the model gives them. */
export class GroupRegistry {
  readonly #link: KafkaRunLink
  readonly #groups = new Map<string, TestedGroup>()

  constructor(link: KafkaRunLink) {
    this.#link = link
  }

  get(name: string): TestedGroup {
    return this.#groups.get(name) ?? this.add(name, new TestedGroup(this.#link.group(name)))
  }

  add(name: string, group: TestedGroup): TestedGroup {
    this.#groups.set(name, group)
    this.#link.cleanups.push(() => group.empty(this.#link))
    return group
  }
}
