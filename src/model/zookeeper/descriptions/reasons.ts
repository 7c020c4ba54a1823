/**
 * Explains a violation of a property that requires progress. From the last state it writes sentences that say what each
 * server is still waiting for: votes, a majority of followers, or ACKs.
 */
import type { Where } from "../../../engine/index.ts"
import { linkName } from "../../network/state.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import type { Peer } from "../peer/state.ts"
import { includesQuorum } from "../quorums.ts"
import { serverProcess, type ZooKeeperState } from "../state.ts"
import { formatRole } from "./columns.ts"
import { formatCandidate, leaderOf, listSupporters } from "./elections.ts"
import { asSentence, formatServers, formatZxid, phraseIf, serverIds } from "./format.ts"
import { formatLabel, labelNotification } from "./message-text.ts"

/** The properties that a server violates by waiting. */
const aboutWaiting = [
  "trees-converge",
  "ensemble-recovers",
  "majorities-have-a-leader",
  "leaders-are-joined-when-heard",
  "proposals-are-settled",
]

/** What the servers wait for that the property is about, or all servers if it names none. */
export function explainViolation(
  state: ZooKeeperState,
  where: Where,
  property: string,
  serverLabel: string,
): readonly string[] {
  if (!aboutWaiting.includes(property)) return []
  const named = where.server ?? where.leader
  return serverIds(state)
    .filter((id) => named === undefined || id === named)
    .flatMap((id) => {
      const peer = state.peers[id]
      if (peer === undefined) return []
      if (formatRole(state, id) === "looks") return explainElection(state, id, peer, serverLabel)
      return peer.state === "leading"
        ? [...explainSupport(state, id, serverLabel), ...explainProposal(id, peer, serverLabel)]
        : []
    })
    .map(asSentence)
}

/** The vote of a looking server, the votes that it has counted, and the servers that its own has not reached. */
function explainElection(
  state: ZooKeeperState,
  id: number,
  { election }: Peer,
  serverLabel: string,
): readonly string[] {
  const { vote, round, received, outOfElection } = election
  const counted = Object.entries({ ...received, ...outOfElection })
    .filter(([from]) => Number(from) !== id)
    .map(([from, one]) => `${formatLabel(labelNotification(one, serverLabel))} from ${serverLabel} ${from}`)
  const isStuck = (from: number, to: number): boolean =>
    Boolean(state.servers[from]?.up && state.servers[to]?.up) &&
    (state.electionChannels[linkName(serverProcess(from), serverProcess(to))]?.length ?? 0) > 0
  const unreached = serverIds(state).filter((to) => isStuck(id, to))
  const own = vote === null ? "has no vote" : `votes for ${formatCandidate(vote, id, serverLabel)}`
  return [
    `${serverLabel} ${id} ${own} in round ${round}, and has ${joinWithAnd(counted) || "no vote from another server"}`,
    ...phraseIf(unreached.length > 0, `its own vote has not reached ${formatServers(unreached, serverLabel)}`),
  ]
}

/** A leader without a majority, and the observers that stay with it. */
function explainSupport(state: ZooKeeperState, id: number, serverLabel: string): readonly string[] {
  const supporters = listSupporters(state, id)
  const observers = serverIds(state).filter(
    (one) => formatRole(state, one) === "observes" && leaderOf(state, one) === id,
  )
  return includesQuorum(state.servers, "majority", (one) => supporters.includes(one))
    ? []
    : [
        `${serverLabel} ${id} does not step down, although no majority follows it`,
        ...phraseIf(observers.length > 0, `it is observed by ${formatServers(observers, serverLabel)}, without a vote`),
      ]
}

function explainProposal(id: number, { outstanding: [first] }: Peer, serverLabel: string): readonly string[] {
  if (first === undefined) return []
  const acks = first.acks.length === 0 ? "no ACK" : `only the ACK of ${formatServers(first.acks, serverLabel)}`
  return [`${serverLabel} ${id} has counted ${acks} for ${formatZxid(first.txn.zxid)}`]
}
