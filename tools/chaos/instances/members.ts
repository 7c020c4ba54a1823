import type { RunningTimeout } from "../../serve/index.ts"
import type { ObservedRequest } from "../cluster/interface.ts"
import type { KafkaRunContext } from "../context/context.ts"
import { timeoutSecondsMax } from "../core/injector.ts"
import type { ApplicationInstance } from "./instance.ts"

/*
 * Handles the session and transaction timeouts of the coordinators. One that waits for a dead or paused instance is
 * skipped on the model, and waited out on real brokers. Any other is recorded, so that its time does not count as a
 * stall.
 */

/** The member ids, or the transactional id, that a timeout is waiting for. */
const awaitedBy = ({ id, memberIds = [id] }: RunningTimeout): readonly string[] => memberIds

/** Longer than the usual interval of heartbeats. */
const silentSeconds = 6
/** Most transactions are shorter, and hold nothing up. */
const openSeconds = 1

export const isLongTimeout = ({ ms = 0 }: RunningTimeout): boolean => ms > 1000 * timeoutSecondsMax

/**
 * `pendingId` is the timeout of a member id that the coordinator has handed out, and whose owner has not joined yet.
 */
const timeoutNames: Readonly<Record<string, string>> = { pendingId: "session", join: "rebalance", sync: "rebalance" }

/** Such as "transaction timeout of 60 s". */
export const describeTimeout = ({ kind, ms = 0 }: RunningTimeout): string =>
  `${timeoutNames[kind] ?? kind} timeout of ${ms / 1000} s`

/** Knows the instance behind each member id and transactional id, and so whom each timeout waits for. */
export class MemberTracker {
  readonly #owners = new Map<string, { readonly instance: ApplicationInstance; readonly heard: number }>()
  /** When each running timeout was first seen, by its key. */
  #starts = new Map<string, { readonly id: string; readonly at: number }>()
  #recordedAt = 0
  readonly #context: Pick<KafkaRunContext, "cluster" | "journal" | "setup">

  constructor(context: Pick<KafkaRunContext, "cluster" | "journal" | "setup">) {
    this.#context = context
  }

  ownerOf({ body }: ObservedRequest): ApplicationInstance | undefined {
    return this.#owners.get(`${body.memberId}`)?.instance
  }

  see(instance: ApplicationInstance, { api, body, response }: ObservedRequest): void {
    // The response that tells a new member its id may never arrive.
    const newcomers =
      api === "JoinGroup" && !body.memberId && !response ? this.#findUnknownMembers(`${body.groupId}`) : []
    for (const id of [body.memberId, response?.memberId, body.transactionalId, ...newcomers])
      if (id) this.#owners.set(`${id}`, { instance, heard: this.#context.journal.now })
    if (api === "EndTxn") this.#starts = new Map([...this.#starts].filter(([, { id }]) => id !== body.transactionalId))
  }

  /**
   * Whether real brokers are waiting for an instance that is dead or paused, where the model would skip the timeout.
   */
  get awaitsAbsent(): boolean {
    const { cluster } = this.#context
    return !cluster.model && cluster.timeouts().some((timeout) => this.#findAbsent(timeout))
  }

  /** On real brokers, waits out the timeouts of an instance that is dead or paused. */
  async waitForExpiry(instance: ApplicationInstance): Promise<void> {
    const { cluster, journal } = this.#context
    if (!cluster.faults.waitForExpiry) return
    const awaited = new Set<string>()
    await cluster.faults.waitForExpiry((timeout) => {
      const isOwn = this.#findAbsent(timeout) === instance
      if (isOwn) awaited.add(describeTimeout(timeout))
      return isOwn
    })
    for (const timeout of journal.isOver ? [] : awaited)
      journal.add("note", {
        instance: instance.name,
        message: `${instance.name} has stayed away until it timed out (${timeout})`,
      })
  }

  /** The dead or paused instance that stays away for the whole of this timeout. */
  #findAbsent(timeout: RunningTimeout): ApplicationInstance | undefined {
    const { skipFaults } = this.#context.setup
    const kinds = ["session", "pendingId", ...(skipFaults?.includes("expire-transaction") ? [] : ["transaction"])]
    if (!kinds.includes(timeout.kind) || isLongTimeout(timeout)) return undefined
    return awaitedBy(timeout)
      .map((id) => this.#owners.get(id)?.instance)
      .find((owner) => owner?.status === "paused" || (owner?.status === "ended" && !owner.keepsTimeouts))
  }

  /**
   * On the model, fires the timeouts of instances that are dead or paused. That stands for an outage of their length,
   * and the timeline says so.
   */
  skipForAbsent(): void {
    const { cluster, journal } = this.#context
    const notes = new Map<string, string>()
    cluster.model?.expire((timeout) => {
      const absent = this.#findAbsent(timeout)
      if (absent)
        notes.set(`the ${describeTimeout(timeout)} is skipped, as if ${absent.name} were away that long`, absent.name)
      return absent !== undefined
    })
    for (const [message, instance] of notes) journal.add("note", { instance, message })
  }

  /**
   * All other timeouts run their full time. Records those that may hold the application up, so that it does not count
   * as stuck.
   */
  recordWaits(): void {
    const { cluster, journal } = this.#context
    const { now } = journal
    if (now < this.#recordedAt + 1) return
    this.#recordedAt = now
    const running = cluster.timeouts()
    this.#starts = new Map(running.map(({ key, id }) => [key, this.#starts.get(key) ?? { id, at: now }]))
    for (const timeout of running) {
      const since = this.#findWaitStart(timeout, now)
      const seconds = (timeout.ms ?? 0) / 1000
      if (since !== undefined)
        journal.add("waiting", {
          isTransaction: timeout.kind === "transaction",
          since,
          seconds,
          timeout: describeTimeout(timeout),
        })
    }
  }

  /** Since when a timeout may have held the application up, or undefined if it has not. */
  #findWaitStart(timeout: RunningTimeout, now: number): number | undefined {
    const { kind, key, id: group } = timeout
    const start = this.#starts.get(key)?.at ?? now
    if (kind !== "session")
      return now - start >= (kind === "transaction" ? openSeconds : silentSeconds) ? start : undefined
    const owner = this.#owners.get(awaitedBy(timeout)[0] ?? "")
    const heard = Math.max(start, owner?.heard ?? 0)
    // Nobody waits for a silent member that is alone in its group.
    const blocksOthers = now - heard >= silentSeconds && this.#context.cluster.memberIds(group).length > 1
    return blocksOthers || owner?.instance.status === "ended" ? heard : undefined
  }

  /** The members of a group, and the ids reserved for new ones, that no request has named yet. */
  #findUnknownMembers(group: string): readonly string[] {
    const { cluster } = this.#context
    const members = cluster.memberIds(group)
    const reserved = cluster.timeouts().flatMap(({ id, memberIds = [] }) => (id === group ? memberIds : []))
    return [...members, ...reserved].filter((id) => !this.#owners.has(id))
  }
}
