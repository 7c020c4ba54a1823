import type { Where } from "../../../engine/index.ts"
import { linkName } from "../../network/state.ts"
import { joinWithAnd } from "../../story-parts.ts"
import type { Peer } from "../peer/state.ts"
import { areEnough } from "../quorums.ts"
import { serverProcess, type ZooKeeperState } from "../state.ts"
import { roleText } from "./columns.ts"
import { candidateText, leaderOf, supportersOf } from "./elections.ts"
import { notificationWording, wordingText } from "./message-text.ts"
import { asSentence, serverIds, serversText, when, zxidText } from "./words.ts"

/** The properties that a server violates by waiting. */
const aboutWaiting = [
  "trees-converge",
  "ensemble-recovers",
  "majorities-have-a-leader",
  "leaders-are-joined-when-heard",
  "proposals-are-settled",
]

/** What the servers wait for that the property is about, or all servers if it names none. */
export function reasonsOf(state: ZooKeeperState, where: Where, property: string, called: string): readonly string[] {
  if (!aboutWaiting.includes(property)) return []
  const named = where.server ?? where.leader
  return serverIds(state)
    .filter((id) => named === undefined || id === named)
    .flatMap((id) => {
      const peer = state.peers[id]
      if (peer === undefined) return []
      if (roleText(state, id) === "looks") return electionReasons(state, id, peer, called)
      return peer.state === "leading"
        ? [...supportReasons(state, id, called), ...proposalReasons(id, peer, called)]
        : []
    })
    .map(asSentence)
}

/** The vote of a looking server, the votes that it has counted, and the servers that its own has not reached. */
function electionReasons(state: ZooKeeperState, id: number, { election }: Peer, called: string): readonly string[] {
  const { vote, round, received, outOfElection } = election
  const counted = Object.entries({ ...received, ...outOfElection })
    .filter(([from]) => Number(from) !== id)
    .map(([from, one]) => `${wordingText(notificationWording(one, called))} from ${called} ${from}`)
  const isStuck = (from: number, to: number): boolean =>
    Boolean(state.servers[from]?.up && state.servers[to]?.up) &&
    (state.electionChannels[linkName(serverProcess(from), serverProcess(to))]?.length ?? 0) > 0
  const unreached = serverIds(state).filter((to) => isStuck(id, to))
  const own = vote === null ? "has no vote" : `votes for ${candidateText(vote, id, called)}`
  return [
    `${called} ${id} ${own} in round ${round}, and has ${joinWithAnd(counted) || "no vote from another server"}`,
    ...when(unreached.length > 0, `its own vote has not reached ${serversText(unreached, called)}`),
  ]
}

/** A leader without a majority, and the observers that stay with it. */
function supportReasons(state: ZooKeeperState, id: number, called: string): readonly string[] {
  const supporters = supportersOf(state, id)
  const observers = serverIds(state).filter((one) => roleText(state, one) === "observes" && leaderOf(state, one) === id)
  return areEnough(state.servers, "majority", (one) => supporters.includes(one))
    ? []
    : [
        `${called} ${id} does not step down, although no majority follows it`,
        ...when(observers.length > 0, `it is observed by ${serversText(observers, called)}, without a vote`),
      ]
}

function proposalReasons(id: number, { outstanding: [first] }: Peer, called: string): readonly string[] {
  if (first === undefined) return []
  const acks = first.acks.length === 0 ? "no ACK" : `only the ACK of ${serversText(first.acks, called)}`
  return [`${called} ${id} has counted ${acks} for ${zxidText(first.txn.zxid)}`]
}
