import { groupBy } from "../../../support/collections.ts"
import { type Entry, entry, ofInstances } from "../core/entries.ts"
import { type Account, evidenceIn, failureIn } from "../core/evidence.ts"
import type { Failed } from "../core/outcome.ts"
import type { ApplicationFailure, RunEvidence } from "../types.ts"
import type { LockEvent, LockEvents } from "./judge/events.ts"
import { isReleased, workIn } from "./judge/terms.ts"
import { unexplained } from "./judge/verdict.ts"
import type { LockRun } from "./run/play.ts"
import type { LockProperty } from "./types.ts"

/** Recipes put a random id into the names of their nodes. */
const brief = (says: string): string => says.replace(/([\da-f]{4})[\da-f-]{27,31}[\da-f]/g, "$1…")

/** The ephemeral nodes that exist at the end of a run. */
const nodesLeftIn = ({ node }: LockEvents): readonly LockEvent<"node">[] =>
  [...new Map(node.map((one) => [one.path, one])).values()].filter(({ isOwned }) => isOwned)

function ofWork(events: LockEvents): readonly Entry[] {
  return [...groupBy(workIn(events), ({ term }) => term)].flatMap(([term, reports]) => {
    const [{ instance, token }] = reports
    // One late report may have been under way.
    const [, late] = reports.filter(({ at }) => isReleased(term, at))
    return [
      entry("record", reports[0], `${instance} leads${token === undefined ? "" : ` with token ${token}`}`, instance),
      ...(late ? [entry("error", late, `${instance} still leads`, instance)] : []),
    ]
  })
}

/** An application that polls or takes turns creates many nodes. Those that a fault found or left matter. */
function ofNodes(events: LockEvents): readonly Entry[] {
  const nodesAt = ({ number }: LockEvent<"fault">): readonly LockEvent<"node">[] =>
    nodesLeftIn({ ...events, node: events.node.filter((one) => one.number < number) })
  const paths = new Set([...events.fault.flatMap(nodesAt), ...nodesLeftIn(events)].map(({ path }) => path))
  return events.node
    .filter(({ path }) => paths.has(path))
    .map((one) =>
      entry(
        "note",
        one,
        one.isOwned ? `${one.instance} creates ${one.path}` : `${one.path} of ${one.instance} is deleted`,
        one.instance,
      ),
    )
}

/** What each instance holds, and where it has stopped. */
function ofStall(events: LockEvents, at: number): readonly Entry[] {
  const end = { at, number: Number.MAX_SAFE_INTEGER }
  const lastRequests = new Map(events.request.map((one) => [one.instance, one]))
  for (const { instance } of events.exit) lastRequests.delete(instance)
  return [
    ...[...lastRequests].map(([instance, one]) =>
      entry("note", one, `${instance} sends its last request: ${one.api} ${one.path ?? ""}`.trim(), instance),
    ),
    ...nodesLeftIn(events).map(({ instance, path }) => entry("note", end, `${instance} still owns ${path}`, instance)),
  ]
}

function entriesOf({ events, breach, seconds }: LockRun): readonly Entry[] {
  const { fault, recovery, session, sessionEnd } = events
  const renewed = [...groupBy(session, ({ instance }) => instance).values()].flatMap((own) => own.slice(1))
  return [
    ...ofInstances(events),
    ...ofWork(events),
    ...ofNodes(events),
    ...fault.map((one) => ({
      ...entry("fault", one, one.says, ...one.lanes),
      until: recovery.find(({ of }) => of === one.number)?.at ?? seconds,
    })),
    ...sessionEnd.map((one) => entry("note", one, `a session of ${one.instance} ends`, one.instance)),
    ...renewed.map((one) => entry("note", one, `${one.instance} opens a new session`, one.instance)),
    ...(breach?.property === "leads-again" ? ofStall(events, seconds) : []),
  ]
    .map((one) => ({ ...one, says: brief(one.says) }))
    .sort((one, other) => one.number - other.number)
}

function accountOf(played: LockRun): Account {
  const { events, servers, seconds, log, breach } = played
  return {
    log,
    breach,
    seconds,
    entries: entriesOf(played),
    lanes: [
      ...events.start.map(({ instance }) => instance),
      ...Array.from({ length: servers }, (_, index) => `server ${index + 1}`),
    ],
    firstFaultAt: events.fault[0]?.at ?? 0,
    endedAt: seconds,
    isStuck: !breach,
    names: () => false,
  }
}

/** The usual fix for the pattern of a failure. */
function fixOf({ breach: { property, says }, events, fired }: Failed<LockRun>): string {
  if (property === "tokens-increase")
    return "Use the czxid of the lock node as the token. Versions and sequence numbers start again when a node or its parent is recreated."
  if (property === "leads-again") {
    if (events.node.length === 0) return "Make the lock node ephemeral, so that it ends with the session of its owner."
    return nodesLeftIn(events).length > 0
      ? "A node outlives a lost connection. After an error, find your node again or retry its deletion, or else close the session. Check the lock again after each reconnect."
      : "Compete again after each error, reconnect and new session. Set a watch in the request that checks the node."
  }
  if (events.node.some(({ deletedBy }) => deletedBy))
    return "Never delete a lock node after your session has ended, because the path may belong to your successor. Sequential nodes avoid this."
  if (says.endsWith(unexplained))
    return "After each watch event or error, list and sort the nodes again, and lead only if the first is yours. Release it only when the work is done."
  if (fired.some(({ kind }) => kind === "silence"))
    return "Stop leading when the connection is suspended, and also when ZooKeeper has not responded for two thirds of the session timeout. A client that is cut off is never told that its session has expired."
  return "Stop leading when the session ends. Before you lead, check that the first node's ephemeralOwner is your current session."
}

export const lockEvidenceOf = (played: LockRun): RunEvidence => evidenceIn(accountOf(played))

export const lockFailureOf = (played: Failed<LockRun>): ApplicationFailure<LockProperty> =>
  failureIn(accountOf(played), played.breach, fixOf(played))
