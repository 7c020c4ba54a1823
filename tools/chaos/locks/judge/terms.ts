import { cached } from "../../../../src/support/collections.ts"
import type { LockSetup } from "../resolved.ts"
import { findAbandonedNodes, measureBlockedSeconds } from "./abandoned.ts"
import type { LockEvent, LockEvents, LockTimeLimits } from "./events.ts"
import { listOwnershipChanges } from "./nodes.ts"

/* Groups the reports of work into terms, and learns the application's time limits from a run without faults. */

/**
 * The default overlap, in turns and in gaps between reports. A former leader may finish its turn, and may notice only
 * between two reports that it has lost the lock.
 */
const defaultOverlap = { turns: 2, gaps: 3 }
/**
 * An application that seldom reports needs longer to show that it has a leader. After a crash, a successor waits for a
 * session to expire.
 */
const defaultTimeout = { seconds: 30, gaps: 4, sessions: 2 }

/**
 * The time from one node that an instance creates to its next. To get a lock back, an instance must create a node. So
 * between two reports of one term, it has believed all along that it leads, however quickly the lock changes hands.
 */
export interface LeadershipTerm {
  readonly instance: string
  readonly session?: string | undefined
  /** When the instance first lost a node in this term. Nodes of its former sessions do not count. */
  releasedAt?: number
  /** Another instance that has deleted that node. */
  deletedBy?: string | undefined
  /** When the instance logged its election, if it does not report its work. */
  electedAt?: number | undefined
}

export type LeaderWork = LockEvent<"report"> & { readonly term: LeadershipTerm }

/** The reports, each with its term. */
export function assignTerms(events: LockEvents): readonly LeaderWork[] {
  const terms = new Map<string, LeadershipTerm>()
  return [...events.report, ...listOwnershipChanges(events)]
    .sort((one, other) => one.number - other.number)
    .flatMap((event) => {
      const { instance, at } = event
      const term = cached(terms, instance, (): LeadershipTerm => ({ instance }))
      // An event without `isOwned` is a report. The others create or delete a node.
      if (!("isOwned" in event)) {
        term.electedAt ??= event.electedAt
        return { ...event, term }
      }
      if (event.isOwned) terms.set(instance, { instance, session: event.session })
      else if (event.session === term.session && !isReleased(term, at)) {
        term.releasedAt = at
        term.deletedBy = event.deletedBy
      }
      return []
    })
}

export const isReleased = ({ releasedAt }: LeadershipTerm, at: number): boolean =>
  releasedAt !== undefined && releasedAt <= at

export const longest = (times: readonly number[]): number => times.reduce((most, one) => Math.max(most, one), 0)

/** What a run without faults shows about the application's pace, in seconds. */
interface LockPace extends Pick<LockTimeLimits, "gap" | "turn"> {
  /** The longest wait for the sessions of exited instances, between two reports. */
  readonly blocked: number
  /** Whether there has been such a wait since the last report. */
  readonly isBlocked: boolean
}

/** The wait for the session of an exited instance is neither a gap between reports nor part of a turn. */
function measurePace(events: LockEvents): LockPace {
  const work = assignTerms(events)
  const abandoned = findAbandonedNodes(events)
  const exits = new Map(events.exit.map(({ instance, at }) => [instance, at]))
  const never = Number.POSITIVE_INFINITY
  const findTurnEnd = ({ instance, at, term }: LeaderWork): number =>
    Math.max(at, Math.min(term.releasedAt ?? never, exits.get(instance) ?? never))
  const pauses = work.map((report, index) => {
    const nextAt = work[index + 1]?.at ?? report.at
    const blocked = measureBlockedSeconds(abandoned, findTurnEnd(report), nextAt)
    return { blocked, gap: nextAt - report.at - blocked }
  })
  const last = work.at(-1)
  return {
    gap: longest(pauses.map(({ gap }) => gap)),
    turn: longest(work.map((one) => (one.term.releasedAt === undefined ? 0 : findTurnEnd(one) - one.at))),
    blocked: longest(pauses.map(({ blocked }) => blocked)),
    isBlocked: last !== undefined && abandoned.some(({ to }) => to > findTurnEnd(last)),
  }
}

/**
 * The limits that suit an application, from a run without faults. They are for that run, or for later ones with
 * sessions of at most `sessionMax`.
 */
export function learnLimits(
  events: LockEvents,
  given: Pick<LockSetup, "overlap" | "timeout" | "startTimeout">,
  sessionMax?: number,
): LockTimeLimits {
  const { gap, turn, blocked, isBlocked } = measurePace(events)
  const ownSession = longest(events.session.map(({ timeout }) => timeout))
  const session = Math.min(ownSession, sessionMax ?? ownSession)
  // A wait that goes on counts as one session timeout, or a crash loop would raise the timeout for ever. One that has
  // ended is scaled from this run's session timeout to `session`, and counts as at least one.
  const handover = blocked > 0 || isBlocked ? session * Math.max(1, blocked / ownSession) : 0
  // The first run shows its abandoned locks itself. In later runs, a fault can make an instance abandon one.
  const afterCrash = sessionMax === undefined ? 0 : defaultTimeout.sessions * session
  const overlap = given.overlap ?? Math.max(ownSession, defaultOverlap.turns * turn, defaultOverlap.gaps * gap)
  const timeout = given.timeout ?? Math.max(defaultTimeout.seconds, defaultTimeout.gaps * (gap + handover), afterCrash)
  return { session, gap, turn, handover, overlap, timeout, start: given.startTimeout }
}
