import type { Step } from "../../src/engine/model.ts"
import { alwaysNext } from "../../src/engine/property.ts"
import { includesQuorum, type ReceivedVote, type ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { nameElectors } from "./no-split-brain-in-zookeeper.ts"
import { findReceivedNotification } from "./received-notification.ts"
import { electionByVotes } from "./situations.ts"

/**
 * This covers elections by notifications. Synchronisation is safe whoever leads, so this property is not about data: a
 * leader that nobody votes for keeps its ensemble waiting. A vote may come from an earlier round, because votes of
 * servers that already follow are compared without their round.
 */
export const leadersAreVotedFor = alwaysNext<ZooKeeperState>({
  name: "leaders-are-voted-for",
  exercisedBy: electionByVotes,
  says: "A new leader has received the votes of a majority, and never returns to an earlier round",
  cites: [
    "zookeeper.election-majority",
    "zookeeper.election-end",
    "zookeeper.leader-round",
    "zookeeper.election-rounds",
  ],
  broken: (before, after, step) => {
    if (before.peers === after.peers || isOracleElection(step)) return null
    for (const [key, { state, election }] of Object.entries(after.peers)) {
      const leader = Number(key)
      const earlier = before.peers[leader]
      if (state !== "leading" || earlier?.state !== "looking") continue
      if (election.round < earlier.election.round) return { what: "back", leader, round: election.round }
      const votes = listReceivedVotes(before, leader, step).filter(([, { vote }]) => vote.leader === leader)
      const voters = new Set(votes.map(([from]) => from))
      if (!includesQuorum(after.servers, "majority", (id) => voters.has(id)))
        return {
          what: "a minority",
          leader,
          round: election.round,
          voters: voters.size,
          ...nameElectors(after, voters),
        }
    }
    return null
  },
})

const isOracleElection = ({ action }: Step): boolean => action === "ElectZooKeeperLeader"

/** Every vote that a server knows after a step, including the one that it receives in this step. */
function listReceivedVotes(before: ZooKeeperState, id: number, step: Step): (readonly [from: number, ReceivedVote])[] {
  const { received, outOfElection } = before.peers[id]?.election ?? { received: {}, outOfElection: {} }
  const heard = [...Object.entries(received), ...Object.entries(outOfElection)].map(
    ([from, one]) => [Number(from), one] as const,
  )
  const notification = findReceivedNotification(before, step)
  return notification?.to === id ? [...heard, [notification.from, notification]] : heard
}
