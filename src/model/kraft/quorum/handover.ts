// A quorum leader in a controlled shutdown resigns, and keeps running until it knows its successor, so it still votes.
// Source: KafkaRaftClient.pollResigned and maybeCompleteShutdown.

import type { Draft } from "immer"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { reachesVoter } from "./directories.ts"
import { changeVoter } from "./leadership.ts"
import { isElectionQuorum } from "./quorums.ts"
import { awaitsVote, canStand } from "./timing.ts"
import { exchangeVote, startElection, wouldSupport } from "./vote.ts"
import { type KraftQuorumState, type Voter, type VoterId, voterIn, votersOf } from "./voters.ts"

export interface Handover {
  /** The leader that stops. */
  readonly voter: VoterId
  readonly successor: VoterId
}

/** The other voters that the successor can ask, and that are still in the leader's epoch. */
const listAsked = (state: KraftQuorumState, { voter, successor }: Handover): readonly VoterId[] =>
  votersOf(state, successor).filter(
    (id) =>
      id !== successor &&
      reachesVoter(state, successor, id) &&
      voterIn(state, id).epoch === voterIn(state, voter).epoch,
  )

/** Whether the successor wins an election with the vote of the leader, but not without it. */
export function needsVoteOfLeader(kraft: Kraft, state: KraftQuorumState, handover: Handover): boolean {
  const { voter, successor } = handover
  const { role, leader, epoch } = voterIn(state, successor)
  if (voterIn(state, voter).role !== "leader" || voterIn(state, voter).epoch !== epoch) return false
  if (role !== "follower" || leader !== voter || !canStand(kraft, state, successor)) return false
  const votes = [successor, ...listAsked(state, handover).filter((id) => wouldSupport(kraft, state, id, successor))]
  const winsWithout = (absent?: VoterId): boolean =>
    isElectionQuorum(kraft, successor, votersOf(state, successor), (id) => id !== absent && votes.includes(id))
  return winsWithout() && !winsWithout(voter)
}

/** The resignation and the whole election, in one step. */
export function handOver(kraft: Kraft, draft: Draft<KraftCluster>, handover: Handover): void {
  const { voter, successor } = handover
  const asked = listAsked(draft, handover)
  changeVoter(draft, voter, { role: "resigned" })
  // Their fetches now fail, after which they grant pre-votes.
  for (const id of asked) (draft.quorum[id] as Draft<Voter>).hasFetched = false
  startElection(kraft, draft, successor, false)
  // Each is asked twice: for its pre-vote, and for its vote.
  for (const id of [...asked, ...asked])
    if (awaitsVote(kraft, draft, successor, id)) exchangeVote(kraft, draft, successor, id)
}
