import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import type { Kraft } from "../kraft.ts"
import { newestVersion } from "../metadata-log.ts"
import type { KraftCluster, VersionedMetadata } from "../state.ts"
import { ownKey } from "./directories.ts"
import { advanceHighWatermark } from "./leadership.ts"
import { isCommitQuorum } from "./quorums.ts"
import {
  areConnected,
  isSameVersion,
  type KraftQuorumState,
  lastVersionOf,
  logOf,
  type Voter,
  type VoterId,
  voterIn,
  votersOf,
} from "./voters.ts"

interface Fetch {
  readonly voter: VoterId
  readonly upTo: "next" | "newest"
}

/** Followers fetch the metadata log from their leader. A request and its response are one step. */
export function replicationActions(kraft: Kraft, ids: readonly VoterId[]): Action<KraftCluster>[] {
  const fetchLog = action<KraftCluster, Fetch>("FetchMetadataLog", {
    kind: "protocol",
    cites: ["kraft.quorum-fetch", "kraft.quorum-commit", "kraft.commit", "kraft.grains"],
    choices: ids.flatMap((voter) => (["newest", "next"] as const).map((upTo) => ({ voter, upTo }))),
    guard(state, { voter, upTo }) {
      const leader = leaderOf(state, voter)
      if (leader === undefined) return false
      const missing = findMissing(state, voter, leader)
      if (upTo === "next") return missing !== null && missing.length > 1
      const { ends } = voterIn(state, leader)
      const isKnown =
        ends[ownKey(state, voter)] === lastVersionOf(state, voter).offset && voterIn(state, voter).hasFetched
      return missing === null || missing.length > 0 || !isKnown
    },
    effect(draft, { voter, upTo }) {
      const leader = leaderOf(draft, voter)
      if (leader === undefined) return
      const follower = draft.quorum[voter] as Draft<Voter>
      const missing = findMissing(draft, voter, leader)
      if (missing === null) {
        follower.log = findCommonPrefix(draft, voter, leader) as Draft<VersionedMetadata>[]
        return
      }
      const { ends } = draft.quorum[leader] as Draft<Voter>
      ends[ownKey(draft, voter)] = lastVersionOf(draft, voter).offset
      follower.hasFetched = true
      const isFlushed = !skipsFlush(kraft, draft, voter)
      const records = upTo === "next" ? missing.slice(0, 1) : missing
      const { offset } = lastVersionOf(draft, voter)
      follower.onDisk = isFlushed ? null : (follower.onDisk ?? offset)
      follower.log.push(...(records as Draft<VersionedMetadata>[]))
      follower.joining = null
      if (draft.controller.voter === leader) advanceHighWatermark(kraft, draft)
    },
  })
  /** A leader that is a quorum on its own needs nobody to commit its records. */
  const commitAlone = action<KraftCluster>("CommitAlone", {
    kind: "protocol",
    cites: ["kraft.quorum-commit", "kraft.sole-voter"],
    guard(state) {
      const leader = state.controller.voter
      if (leader == null) return false
      const voters = votersOf(state, leader)
      if (!voters.includes(leader) || newestVersion(state).offset <= state.metadataLog.committed) return false
      return isCommitQuorum(kraft, leader, voters, [leader])
    },
    effect(draft) {
      const leader = draft.quorum[draft.controller.voter ?? 0] as Draft<Voter>
      const { metadataLog } = draft
      // It writes its records to disk only after it has committed them.
      const isLate = kraft.rules.grain === "voters" && !flushesBeforeCommit(kraft)
      leader.onDisk = isLate ? metadataLog.committed : null
      advanceHighWatermark(kraft, draft)
    },
  })

  /** A leader responds to a fetch with records that it got later, after it had lost its leadership. */
  const respondLate = action<KraftCluster, { readonly from: VoterId; readonly to: VoterId }>("AnswerFetchLate", {
    kind: "fault",
    spends: "lateAnswers",
    cites: ["kraft.later-records"],
    choices: ids.flatMap((from) => ids.flatMap((to) => (to === from ? [] : { from, to }))),
    guard(state, { from, to }) {
      const { role, leader, hasFetched } = voterIn(state, to)
      if (role !== "follower" || leader !== from) return false
      // A leader gives no records to a follower whose log differs from its own.
      if (!hasFetched) return false
      return areConnected(state, from, to) && laterRecords(kraft, state, from, to).length > 0
    },
    effect(draft, { from, to }) {
      const records = laterRecords(kraft, draft, from, to)
      draft.quorum[to]?.log.push(...(records as Draft<VersionedMetadata>[]))
    },
  })

  return [fetchLog, commitAlone, respondLate]
}

/** The records that a follower takes from a late response. Its former leader has filled that from the log that it has now. */
function laterRecords(kraft: Kraft, state: KraftQuorumState, from: VoterId, to: VoterId): readonly VersionedMetadata[] {
  const { epoch } = voterIn(state, to)
  if (voterIn(state, from).epoch <= epoch) return []
  const { offset } = lastVersionOf(state, to)
  const later = logOf(state, from).filter((version) => version.offset > offset)
  return appendsLaterEpochs(kraft) ? later : later.filter((version) => (version.epoch ?? 0) <= epoch)
}

/** The leader from which a controller can fetch. */
function leaderOf(state: KraftQuorumState, id: VoterId): VoterId | undefined {
  const { role, leader, epoch, joining } = voterIn(state, id)
  if (role !== "follower" || leader === null || !areConnected(state, id, leader)) return undefined
  if (joining !== null && joining > state.metadataLog.committed) return undefined
  const other = voterIn(state, leader)
  return other.role === "leader" && other.epoch === epoch ? leader : undefined
}

/** What a follower's log lacks at its end. Null if the leader has another record there. */
function findMissing(state: KraftQuorumState, id: VoterId, leader: VoterId): readonly VersionedMetadata[] | null {
  const all = logOf(state, leader)
  const last = lastVersionOf(state, id)
  const at = all.findIndex((version) => isSameVersion(version, last))
  return at === -1 ? null : all.slice(at + 1)
}

/** A follower cuts its log where it differs. If nothing is left, it loads a snapshot (KafkaRaftClient.handleFetchResponse). */
function findCommonPrefix(state: KraftQuorumState, id: VoterId, leader: VoterId): readonly VersionedMetadata[] {
  const mine = logOf(state, id)
  const all = logOf(state, leader)
  const at = mine.findLastIndex((version) => all.some((other) => isSameVersion(version, other)))
  if (at !== -1) return mine.slice(0, at + 1)
  return all.filter(({ offset }, index) => index === 0 || offset <= state.metadataLog.committed)
}

/** Before 3.9 (KAFKA-17332), a controller flushed its log only once it had read that it was a voter. */
const skipsFlush = ({ rules }: Kraft, state: KraftQuorumState, id: VoterId): boolean =>
  rules.grain === "voters" && rules.newcomerFlush === "knownVoters" && !votersOf(state, id).includes(id)

/** A fix that no release has: the only voter commits a record once it is on disk. */
const flushesBeforeCommit = ({ rules }: Kraft): boolean => rules.soleVoterFlush === "beforeCommit"

/** Before 3.9.1 (KAFKA-18723), a follower also appended records of a later epoch than its own. */
const appendsLaterEpochs = ({ rules }: Kraft): boolean => rules.laterRecords === "appended"
