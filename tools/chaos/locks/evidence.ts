import { groupBy } from "../../../src/support/collections.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { describeInstances, type NumberedTimelineEntry, newEntry } from "../core/entries.ts"
import { formatSeconds } from "../core/events.ts"
import { buildEvidence, buildFailure, quoteLine, type RunDescription } from "../core/evidence.ts"
import type { FailedChaosRun } from "../core/finished-run.ts"
import type { ApplicationFailure, RunEvidence } from "../types.ts"
import { suggestLockFix } from "./fixes.ts"
import type { LockEvent, LockEvents } from "./judge/events.ts"
import { findRemainingNodes, isInternal } from "./judge/nodes.ts"
import { assignTerms, isReleased } from "./judge/terms.ts"
import type { LockSetup } from "./resolved.ts"
import type { LockRun } from "./run/run-plan.ts"
import type { LockProperty } from "./types.ts"

/* Turns the events of a run on ZooKeeper into timeline entries, for `core/evidence.ts`. */

/** Recipes put a random id into the names of their nodes. */
const shortenIds = (says: string): string => says.replace(/([\da-f]{4})[\da-f-]{27,31}[\da-f]/g, "$1…")

function describeWork(events: LockEvents): readonly NumberedTimelineEntry[] {
  return [...groupBy(assignTerms(events), ({ term }) => term)].flatMap(([term, reports]) => {
    const [{ instance, token }] = reports
    // The first report after the loss of the node may have been under way already. So only the second shows that the
    // instance still leads.
    const [, late] = reports.filter(({ at }) => isReleased(term, at))
    return [
      newEntry("record", reports[0], `${instance} leads${token === undefined ? "" : ` with token ${token}`}`, instance),
      ...(late ? [newEntry("error", late, `${instance} still leads`, instance)] : []),
    ]
  })
}

/**
 * Describes only the nodes that existed at a fault or at the end, because an application that polls or takes turns
 * creates many.
 */
function describeNodes(events: LockEvents): readonly NumberedTimelineEntry[] {
  const nodesAt = ({ number }: LockEvent<"fault">): readonly LockEvent<"node">[] =>
    findRemainingNodes(events.node.filter((one) => one.number < number))
  const paths = new Set([...events.fault.flatMap(nodesAt), ...findRemainingNodes(events.node)].map(({ path }) => path))
  return events.node
    .filter(({ path }) => paths.has(path))
    .map((one) =>
      newEntry(
        "note",
        one,
        one.isOwned ? `${one.instance} creates ${one.path}` : `${one.path} of ${one.instance} is deleted`,
        one.instance,
      ),
    )
}

function describeContainerRemoval(removal: LockEvent<"containerRemoval">): NumberedTimelineEntry {
  const { path, intervalMs, isEarly } = removal
  const skipped = isEarly
    ? ` (the wait of up to ${formatSeconds(intervalMs / 1000)} for its next check is skipped)`
    : ""
  return newEntry("note", removal, `ZooKeeper removes the empty container ${path}${skipped}`)
}

/** A silence lasts until the leader has stepped down, so its length is known only at its end. */
function describeSilenceEnds({ fault, recovery }: LockEvents): readonly NumberedTimelineEntry[] {
  return recovery.flatMap((end) => {
    const start = fault.find(({ number }) => number === end.of)
    if (start?.fault.kind !== "silence") return []
    return newEntry("note", end, `the silence ends after ${formatSeconds(end.at - start.at)}`, ...start.lanes)
  })
}

const formatRequest = ({ api, path, error }: LockEvent<"request">): string =>
  [api, path, error && `(${error})`].filter(Boolean).join(" ")

/** For a stall: the last request of each instance, and the nodes that it still owns. */
function describeStall(events: LockEvents, at: number): readonly NumberedTimelineEntry[] {
  const end = { at, number: Number.MAX_SAFE_INTEGER }
  const lastRequests = new Map(events.request.filter(({ path }) => !isInternal(path)).map((one) => [one.instance, one]))
  for (const { instance } of events.exit) lastRequests.delete(instance)
  return [
    ...[...lastRequests].map(([instance, one]) =>
      newEntry("note", one, `${instance} sends its last request: ${formatRequest(one)}`, instance),
    ),
    ...findRemainingNodes(events.node).map(({ instance, path }) =>
      newEntry("note", end, `${instance} still owns ${path}`, instance),
    ),
  ]
}

function buildEntries({ events, violation, seconds }: LockRun): readonly NumberedTimelineEntry[] {
  const { fault, recovery, session, sessionEnd } = events
  const renewed = [...groupBy(session, ({ instance }) => instance).values()].flatMap((own) => own.slice(1))
  return [
    ...describeInstances(events),
    ...describeWork(events),
    ...describeNodes(events),
    ...events.containerRemoval.map(describeContainerRemoval),
    ...events.ready.map((one) => newEntry("note", one, `${one.instance} is ready`, one.instance)),
    ...events.revocation.map((one) => newEntry("note", one, `${one.instance} steps down`, one.instance)),
    ...describeSilenceEnds(events),
    ...fault.map((one) => ({
      ...newEntry("fault", one, one.message ?? one.fault.kind, ...one.lanes),
      until: recovery.find(({ of }) => of === one.number)?.at ?? seconds,
    })),
    ...sessionEnd.map((one) => newEntry("note", one, `a session of ${one.instance} ends`, one.instance)),
    ...renewed.map((one) => newEntry("note", one, `${one.instance} opens a new session`, one.instance)),
    ...(violation?.property === "leads-again" ? describeStall(events, seconds) : []),
  ]
    .map((one) => ({ ...one, says: shortenIds(one.says) }))
    .sort((one, other) => one.number - other.number)
}

function describeRun(result: LockRun): RunDescription {
  const { events, servers, seconds, log, violation } = result
  return {
    log,
    violation,
    seconds,
    entries: buildEntries(result),
    lanes: [
      ...events.start.map(({ instance }) => instance),
      ...Array.from({ length: servers }, (_, index) => `server ${index + 1}`),
    ],
    firstFaultAt: events.fault[0]?.at ?? 0,
    endedAt: seconds,
    // A run without a violation shows the end of its log if that has no errors. No line names a record, because a lock
    // has none.
    isStuck: !violation,
    names: () => false,
  }
}

export const buildLockEvidence = (result: LockRun): RunEvidence => buildEvidence(describeRun(result))

/** The last error that an instance has printed, for a note. The log has masked its secrets. */
export function findLastErrorLine(result: LockRun, instance: string): string | undefined {
  const found = buildLockEvidence(result).chart?.log.findLast((one) => one.source === instance && one.isRelevant)
  return found && escapeControlCharacters(quoteLine(found.line))
}

export const buildLockFailure = (result: FailedChaosRun<LockRun>, setup: LockSetup): ApplicationFailure<LockProperty> =>
  buildFailure(describeRun(result), result.violation, suggestLockFix(result.violation, result.events, setup))
