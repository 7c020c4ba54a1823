/** Quorate 0.4.0 and earlier allowed some steps of the quorum that Kafka does not take. Their traces still have them. */

import type { Step } from "../../../engine/index.ts"
import { type Exchange, isCampaigning, type Voter, type VoterChoice } from "../../../model/kraft/quorum/voters.ts"
import type { KraftCluster } from "../../../model/kraft/state.ts"

/**
 * Called when an old trace is read, for a step that today's model refuses. Returns the steps to run in its place, which
 * are none if its effect has happened already. Undefined if no version allowed the step.
 */
export function replaceFormerQuorumStep({ quorum }: KraftCluster, step: Step): readonly Step[] | undefined {
  const { voter, from, to } = (step.choice ?? {}) as VoterChoice & Exchange
  const hasStood = (one?: Voter): boolean => one !== undefined && (isCampaigning(one) || one.role === "leader")
  switch (step.action) {
    // A leader that has resigned stands as soon as it leaves its epoch, and the only voter leads from its start.
    case "StandForElection":
    case "TimeOutEarly":
      return hasStood(quorum[voter]) ? [] : undefined
    case "LeaveEpoch":
      return quorum[voter]?.role === "leader" ? [] : undefined
    // A voter follows a leader that a response names, and follows its own again after a lost pre-vote.
    case "RequestVote":
      return quorum[from]?.role === "follower" ? [] : undefined
    case "AnnounceLeader":
      if (quorum[to]?.leader !== from) return undefined
      return quorum[to].role === "prospective" ? [{ action: "AbandonPreVote", choice: { voter: to } }] : []
    // A new voter must have had the whole log, and not just what is committed. The only voter commits first.
    case "AddVoter": {
      // The first fetch gets the records, and the second shows the leader that the controller has them. A step before
      // the last one is skipped if it is not possible.
      const fetch = { action: "FetchMetadataLog", choice: { voter, upTo: "newest" } }
      return [{ action: "CommitAlone", choice: {} }, fetch, fetch, step]
    }
    default:
      return undefined
  }
}
