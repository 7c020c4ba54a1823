import type { Answer } from "../../../../oracle/strict/core/exchange.ts"
import { founder, type Round } from "../../../../oracle/strict/kafka/operations/groups.ts"
import type { Brokers } from "../brokers.ts"
import type { Link } from "../link.ts"
import { Group } from "./group.ts"
import { joinRound } from "./join.ts"

/** A new group that its first member has begun to join. It has a link of its own, which removes it. */
export interface Opening {
  readonly link: Link
  readonly group: Group
  readonly round: Promise<Answer<Round>>
  /** When the join got its response. The session of the member begins then. */
  joinedAt?: number
}

export const ageOf = ({ joinedAt }: Opening): number => (joinedAt === undefined ? 0 : performance.now() - joinedAt)

/** Enough for the runs of three seconds. */
const ahead = 12

/** Milliseconds after which a first join counts as delayed. */
const slow = 400

/**
 * Kafka delays the first join of a group by three seconds, whatever timeouts the request has. So groups are opened ahead of time
 * once a join has been slow. Each is still new, and serves only one run.
 */
export class Openings {
  readonly #brokers: Brokers
  readonly #spare: Opening[] = []
  readonly #expired: Opening[] = []
  #isOver = false

  constructor(brokers: Brokers) {
    this.#brokers = brokers
  }

  take(without: readonly string[]): Opening {
    const isOld = (one: Opening): boolean => ageOf(one) > this.#brokers.terms.sessionTimeout / 3
    this.#expired.push(...this.#spare.splice(0, this.#spare.filter(isOld).length))
    const spare = this.#spare.shift()
    if (spare !== undefined) {
      this.#refill(without)
      return spare
    }
    const opening = this.#open(without)
    const timer = setTimeout(() => this.#refill(without), slow)
    void Promise.allSettled([opening.round]).then(() => clearTimeout(timer))
    return opening
  }

  /** Removes the groups that no run has taken. */
  async close(): Promise<void> {
    this.#isOver = true
    await Promise.all([...this.#spare, ...this.#expired].map(closeOpening))
  }

  #refill(without: readonly string[]): void {
    while (!this.#isOver && !this.#brokers.isCrowded && this.#spare.length < ahead)
      this.#spare.push(this.#open(without))
  }

  #open(without: readonly string[]): Opening {
    const link = this.#brokers.newLink(() => this.#isOver, without)
    const group = new Group(link.group("g"))
    link.cleanups.push(() => group.empty(link))
    const opening: Opening = { link, group, round: found(link, group) }
    // The run that takes it receives any error.
    void Promise.allSettled([opening.round]).then(() => {
      opening.joinedAt = performance.now()
      link.disconnect()
    })
    return opening
  }
}

/**
 * Whenever any topic is deleted, Kafka 3.9 drops all groups without members and offsets (GroupMetadataManager.cleanupGroupMetadata).
 * That can hit a group between the two requests of its first join. A client then begins again without an id.
 */
async function found(link: Link, group: Group, tries = 5): Promise<Answer<Round>> {
  const round = await joinRound(link, group, { member: founder, others: [], generation: -1 })
  if (round.error !== "UNKNOWN_MEMBER_ID" || tries === 1) return round
  group.memberIds.clear()
  return found(link, group, tries - 1)
}

/** A group cannot be deleted before its first join has ended. */
export async function closeOpening({ link, round }: Opening): Promise<void> {
  await Promise.allSettled([round])
  await link.close()
}
