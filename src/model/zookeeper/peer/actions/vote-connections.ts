import { type Action, action } from "../../../../engine/model.ts"
import { upTo } from "../../../up-to.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import type { ZooKeeperState } from "../../state.ts"
import { usesNotifications } from "../notifications.ts"
import { voteConnection } from "../vote-connections.ts"

interface Pair {
  readonly server: number
  readonly other: number
}

const pairsOf = ({ servers }: EnsembleSetup): readonly Pair[] =>
  upTo(servers).flatMap((a) => upTo(a - 1).map((b) => ({ server: b, other: a })))

/** The connections for votes that can die unnoticed, as links that work. */
export const voteConnections = (ensemble: EnsembleSetup): Readonly<Record<string, boolean>> =>
  Object.fromEntries(pairsOf(ensemble).map(({ server, other }) => [voteConnection(server, other), true]))

/**
 * A connection for votes dies without either server noticing, as when a firewall forgets it. TCP reports the loss after many
 * minutes. With keepalive it does so soon, and the servers connect again.
 */
export function voteConnectionActions(ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] {
  if (!usesNotifications(ensemble)) return []
  const choices = pairsOf(ensemble)
  return [
    action<ZooKeeperState, Pair>("LoseVoteConnection", {
      kind: "fault",
      spends: "staleConnections",
      cites: ["zookeeper.election-keepalive"],
      choices,
      guard: (state, { server, other }) => state.links[voteConnection(server, other)] === true,
      effect: (draft, { server, other }) => {
        draft.links[voteConnection(server, other)] = false
      },
    }),
    action<ZooKeeperState, Pair>("RenewVoteConnection", {
      kind: ensemble.behaviour.electionKeepAlive === "on" ? "protocol" : "healing",
      cites: ["zookeeper.election-keepalive"],
      choices,
      guard: (state, { server, other }) => state.links[voteConnection(server, other)] === false,
      effect: (draft, { server, other }) => {
        draft.links[voteConnection(server, other)] = true
      },
    }),
  ]
}
