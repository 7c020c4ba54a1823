// Proposal: with five voters, commit on two and elect by four, as in Flexible Paxos.
// Any four voters include one of any two, so each election sees every commit. Any three do not.
import type { Rules } from "quorate"

const electionSize = 4
const commitSize = 2

// ZooKeeper's `zabElectionQuorum` and `zabCommitQuorum` take the same functions.
export const rules = {
  kraftElectionQuorum(input, original) {
    return input.voters.length === 5 ? input.votes.length >= electionSize : original(input)
  },
  kraftCommitQuorum(input, original) {
    return input.voters.length === 5 ? input.acks.length >= commitSize : original(input)
  },
} satisfies Rules
