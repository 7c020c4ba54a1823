/** How a controller starts from its disk (KafkaRaftClient.initialize, QuorumState.initialize). */

import type { Draft } from "immer"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { isVoter } from "./directories.ts"
import { changeVoter, fail } from "./leadership.ts"
import {
  followsAfterDefeat,
  forgetsElections,
  leaderWithoutResigning,
  resumeLeadership,
  staysActive,
  withoutElectionState,
} from "./processes.variants.ts"
import { countVotes, startElection } from "./vote.ts"
import { standsUntilRemoved, withdrawsOnceRemoved } from "./vote.variants.ts"
import { readFromStart } from "./voter-records.ts"
import { type KraftQuorumState, type Voter, type VoterId, voterIn, votersOf } from "./voters.ts"

/**
 * Starts a stopped controller with the epoch, vote, leader and log on its disk. It reads its whole log again, so it has
 * any record that it had skipped. If it was a candidate and is no voter any more, it fails with an exception.
 */
export function startFromDisk(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId): void {
  const known = draft.quorum[id] as Draft<Voter>
  delete known.hasSkippedRecord
  readFromStart(known)
  const before = forgetsElections(kraft) ? withoutElectionState(known) : known
  const { epoch, leader, votedFor } = before
  const restored = restoreRole(kraft, draft, id, before)
  if (restored.role === "candidate" && !isVoter(draft, id) && !standsUntilRemoved(kraft, draft, id)) {
    fail(draft, id, "removedCandidate")
    return
  }
  changeVoter(draft, id, { isUp: true, onDisk: null, epoch, leader, votedFor, ...restored })
  if (leader === id && staysActive(kraft, draft, id)) resumeLeadership(kraft, draft, id)
  leadIfAlone(kraft, draft, id)
}

/**
 * The role that the election state on disk gives. A leader has lost what it knew of its followers, so it resigns. A
 * controller whose leader is not among its voters has no address for that leader, and so cannot follow it.
 */
function restoreRole(kraft: Kraft, state: KraftQuorumState, id: VoterId, { votedFor, leader }: Voter): Partial<Voter> {
  if (leader === id) return leaderWithoutResigning(kraft) ?? { role: "resigned" }
  const hasStood = votedFor === id && (leader === null || !followsAfterDefeat(kraft))
  if (hasStood && !withdrawsOnceRemoved(kraft, state, id)) return { role: "candidate", votes: [id], leader: null }
  if (leader === null) return { role: "unattached" }
  return votersOf(state, id).includes(leader) ? { role: "follower" } : { role: "unattached", lacksLeaderEndpoint: true }
}

/** The only voter does not wait for a timeout. */
export function leadIfAlone(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId): void {
  if (votersOf(draft, id).length > 1 || !isVoter(draft, id)) return
  const { role } = voterIn(draft, id)
  if (role === "candidate") countVotes(kraft, draft, id)
  else if (role !== "leader") startElection(kraft, draft, id, false)
}

/** Whether a controller has failed at its start, which it would do again with the same disk. */
export const failsAgain = (state: KraftQuorumState, id: VoterId): boolean =>
  voterIn(state, id).failure === "removedCandidate"
