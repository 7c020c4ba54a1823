// Proposal: with five voters, commit on two and elect by four, as in Flexible Paxos.
// Any four voters include one of any two, so each election sees every commit. Any three do not.
import type { Rules } from "quorate"

/** ZooKeeper's `zabElectionQuorum` and `zabCommitQuorum` take the same functions. */
export function flexibleQuorums(electionSize: number, commitSize: number) {
  return {
    kraftElectionQuorum(input, original) {
      return input.voters.length === 5 ? input.votes.length >= electionSize : original(input)
    },
    kraftCommitQuorum(input, original) {
      return input.voters.length === 5 ? input.acks.length >= commitSize : original(input)
    },
  } satisfies Rules
}

export const rules: Rules = flexibleQuorums(4, 2)
