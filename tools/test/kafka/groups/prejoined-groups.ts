import type { StrictResponse } from "../../../strict/core/exchange.ts"
import { firstMember, type JoinRound } from "../../../strict/kafka/operations/groups.ts"
import type { TestedBrokers } from "../brokers.ts"
import type { KafkaRunLink } from "../link.ts"
import { TestedGroup } from "./group.ts"
import { joinRound } from "./join.ts"

/** A new group that its first member has begun to join. It has a link of its own, which removes it. */
export interface PrejoinedGroup {
  readonly link: KafkaRunLink
  readonly group: TestedGroup
  readonly round: Promise<StrictResponse<JoinRound>>
  /** When the join got its response. The session of the member begins then. */
  joinedAt?: number
}

export const ageOf = ({ joinedAt }: PrejoinedGroup): number =>
  joinedAt === undefined ? 0 : performance.now() - joinedAt

/** Enough spare groups for the runs that begin during the three seconds for which a new group's join is delayed. */
const poolSize = 12

/** Milliseconds after which a first join counts as delayed. */
const slowJoinTime = 400

/**
 * Kafka delays the first join of a group by three seconds, whatever timeouts the request has. So groups are opened
 * ahead of time once a join has been slow. Each is still new, and serves only one run.
 */
export class PrejoinedGroupPool {
  readonly #brokers: TestedBrokers
  readonly #spare: PrejoinedGroup[] = []
  readonly #expired: PrejoinedGroup[] = []
  #isOver = false

  constructor(brokers: TestedBrokers) {
    this.#brokers = brokers
  }

  /**
   * Gives a run a spare group, or else a new one. A spare group whose member has used a third of its session is set
   * aside, because that member could expire during the run.
   */
  take(without: readonly string[]): PrejoinedGroup {
    const isOld = (one: PrejoinedGroup): boolean => ageOf(one) > this.#brokers.constraints.sessionTimeout / 3
    this.#expired.push(...this.#spare.splice(0, this.#spare.filter(isOld).length))
    const spare = this.#spare.shift()
    if (spare !== undefined) {
      this.#refill(without)
      return spare
    }
    const prejoined = this.#open(without)
    const timer = setTimeout(() => this.#refill(without), slowJoinTime)
    void Promise.allSettled([prejoined.round]).then(() => clearTimeout(timer))
    return prejoined
  }

  /** Removes the groups that no run has taken. */
  async close(): Promise<void> {
    this.#isOver = true
    await Promise.all([...this.#spare, ...this.#expired].map(closePrejoinedGroup))
  }

  #refill(without: readonly string[]): void {
    while (!this.#isOver && !this.#brokers.isConnectionLimited && this.#spare.length < poolSize)
      this.#spare.push(this.#open(without))
  }

  #open(without: readonly string[]): PrejoinedGroup {
    const link = this.#brokers.newLink(() => this.#isOver, without)
    const group = new TestedGroup(link.group("g"))
    link.cleanups.push(() => group.empty(link))
    const prejoined: PrejoinedGroup = { link, group, round: joinFirst(link, group) }
    // A failure is ignored here, because the run that takes the group awaits `round`. A spare group holds no connection.
    void Promise.allSettled([prejoined.round]).then(() => {
      prejoined.joinedAt = performance.now()
      link.disconnect()
    })
    return prejoined
  }
}

/**
 * Whenever any topic is deleted, Kafka 3.9 drops all groups without members and offsets
 * (GroupMetadataManager.cleanupGroupMetadata). That can hit a group between the two requests of its first join. A
 * client then begins again without an id.
 */
async function joinFirst(link: KafkaRunLink, group: TestedGroup, tries = 5): Promise<StrictResponse<JoinRound>> {
  const round = await joinRound(link, group, { member: firstMember, others: [], generation: -1 })
  if (round.error !== "UNKNOWN_MEMBER_ID" || tries === 1) return round
  group.memberIds.clear()
  return joinFirst(link, group, tries - 1)
}

/** A group cannot be deleted before its first join has ended. */
export async function closePrejoinedGroup({ link, round }: PrejoinedGroup): Promise<void> {
  await Promise.allSettled([round])
  await link.close()
}
