/**
 * How a controller learns the voters from its own log (KRaftControlRecordStateMachine).
 *
 * A reader passes over each offset once. A truncation does not move it back, so it skips the batches that replace the truncated ones.
 * - `voters` of a version is what the log says, and what a restarted controller reads.
 * - `assumed` and `readAhead` belong to the owner of that log. Only a truncation leads to them, and no fetch passes them on.
 */

import type { Draft } from "immer"
import { original } from "../../../engine/draft/index.ts"
import type { Kraft } from "../kraft.ts"
import type { AssumedVoters, VersionedMetadata } from "../state.ts"
import type { Voter } from "./voters.ts"

/** A batch stands for one record. That of the first leader also has the kraft.version and the voters. */
const countRecords = ({ voterRecord }: VersionedMetadata): number => (voterRecord === "initial" ? 3 : 1)

/**
 * Whether the owner of a log has read it up to this version, and no further. Otherwise `readAhead` is the number of
 * coming records that it will skip, and `assumed` has the outdated voters that it believes in after it has skipped a
 * change.
 */
export const isReadExactly = ({ assumed, readAhead }: VersionedMetadata): boolean =>
  assumed === undefined && readAhead === undefined

/** The voters that the owner of a log has read up to a version. */
export function readVotersAt({ assumed, offset, voters = [], directories }: VersionedMetadata): AssumedVoters {
  return assumed ?? { voters, ...(directories && { directories }), ...(offset <= 0 && { isFromBootstrap: true }) }
}

function asLogged(version: VersionedMetadata): VersionedMetadata {
  if (isReadExactly(version)) return version
  const { assumed: _, readAhead: __, ...logged } = version
  return logged
}

/** A version as it is appended to a log that ends with `last`. */
export function readNext(last: VersionedMetadata, version: VersionedMetadata): VersionedMetadata {
  if (isReadExactly(last)) return asLogged(version)
  const readAhead = (last.readAhead ?? 0) - countRecords(version)
  const assumed =
    version.voterRecord === undefined ? last.assumed : assumedAfter(last, asLogged(version), readAhead >= 0)
  return { ...asLogged(version), ...(assumed && { assumed }), ...(readAhead > 0 && { readAhead }) }
}

/**
 * The voters that a controller believes in after a record of the voters, or undefined if they are those of its log. A
 * change has all voters, so reading one makes up for those that were skipped. Only the initial batch has the
 * kraft.version, so a controller that has skipped that one keeps lacking it.
 */
function assumedAfter(
  last: VersionedMetadata,
  record: VersionedMetadata,
  isSkipped: boolean,
): AssumedVoters | undefined {
  const before = readVotersAt(last)
  if (isSkipped) return before.voters.length === 0 ? { ...before, lacksKRaftVersion: true } : before
  const stillLacks = before.lacksKRaftVersion && record.voterRecord === "change"
  return stillLacks ? { ...readVotersAt(record), lacksKRaftVersion: true } : undefined
}

export function appendFetched({ log }: Draft<Voter>, fetched: readonly VersionedMetadata[]): void {
  for (const version of fetched)
    log.push(readNext(original(log.at(-1)) as VersionedMetadata, original(version)) as Draft<VersionedMetadata>)
}

/** A follower keeps only the first batches of its log. */
export function truncate(kraft: Kraft, follower: Draft<Voter>, length: number): void {
  const log: VersionedMetadata[] = follower.log.map(original)
  const removed = log.splice(length)
  const readAhead = removed.reduce((sum, version) => sum + countRecords(version), removed.at(-1)?.readAhead ?? 0)
  if (leavesReaderAhead(kraft)) log[length - 1] = { ...(log[length - 1] as VersionedMetadata), readAhead }
  follower.log = log as Draft<VersionedMetadata>[]
}

/** A controller reads all of its log, as it does when it starts. */
export function readFromStart(controller: Draft<Voter>): void {
  controller.log = controller.log.map((version) => asLogged(original(version))) as Draft<VersionedMetadata>[]
}

/** A bug of all releases with a dynamic quorum (KRaftControlRecordStateMachine.truncateNewEntries). */
const leavesReaderAhead = ({ rules }: Kraft): boolean =>
  rules.grain === "voters" && rules.votersAfterTruncation === "skipped"
