import { sometimes } from "../../src/engine/property.ts"
import {
  includesQuorum,
  isServing,
  leaderServer,
  type ZkServer,
  type ZooKeeperState,
} from "../../src/model/zookeeper/index.ts"

/** Without this, a search says nothing about what a new leader knows. */
export const zooKeeperFailsOver = sometimes<ZooKeeperState>({
  name: "zookeeper-fails-over",
  says: "ZooKeeper loses its leader and elects another",
  cites: ["zookeeper.election-order", "zookeeper.leader-activation"],
  reached: (before, after) => {
    if (before.servers === after.servers) return false
    return Object.entries(after.servers).some(
      ([id, { role, currentEpoch }]) =>
        role === "leading" && currentEpoch > 1 && before.servers[Number(id)]?.role !== role,
    )
  },
})

export const anElectionIsRefused = sometimes<ZooKeeperState>({
  name: "an-election-is-refused",
  says: "Running servers elect no leader, because they are not a majority",
  cites: ["zookeeper.election-majority", "quorum.majority", "quorum.odd-sizes"],
  reached: (before, after) => {
    if (before.servers === after.servers) return false
    const up = Object.values(after.servers).filter((server) => server.up)
    const isTooFew = up.length > 0 && !includesQuorum(after.servers, "majority", (id) => after.servers[id]?.up === true)
    return isTooFew && !up.some(isServing)
  },
})

/** The client's process continues as if nothing had happened. This is why applications need fencing. */
export const aLivingClientIsExpired = sometimes<ZooKeeperState>({
  name: "a-living-client-is-expired",
  says: "A session expires while its client still considers it valid",
  cites: ["zookeeper.session-expiry"],
  reached: (_before, after) => {
    const leader = leaderServer(after)
    const sessions = leader === null ? undefined : after.servers[leader]?.tree.sessions
    if (sessions === undefined) return false
    return Object.values(after.zkClients).some(
      ({ phase, session }) => phase === "connected" && session !== null && sessions[session] === undefined,
    )
  },
})

/**
 * The two leaders are in different epochs, and one has not noticed the other. This is no split brain, but clients can
 * read old data. With `grain: zab` and `grain: server`, the new leader counts once a quorum has accepted its epoch,
 * because the old one can commit nothing from then on.
 */
export const anOldLeaderLingers = sometimes<ZooKeeperState>({
  name: "an-old-zookeeper-leader-lingers",
  says: "A ZooKeeper leader still believes that it leads while another one does",
  cites: ["zookeeper.leader-loses-quorum", "network.cut"],
  reached: (before, after) => {
    if (before.servers === after.servers) return false
    const established = Object.entries(after.servers).filter(([id, server]) => leadsAQuorum(after, Number(id), server))
    return established.length > 1 && established.some(([, { role }]) => role === "leading")
  },
})

function leadsAQuorum({ peers }: ZooKeeperState, id: number, { up, role }: ZkServer): boolean {
  const peer = peers[id]
  return up && (role === "leading" || (peer?.state === "leading" && peer.phase !== "discovery"))
}

/** Without this, a search says nothing about the order of votes, because all servers may have agreed from the start. */
export const aCandidateGivesWay = sometimes<ZooKeeperState>({
  name: "a-candidate-gives-way",
  says: "Servers vote for different leaders in one election, and one of them changes its vote",
  cites: ["zookeeper.election-order", "zookeeper.election-rounds"],
  reached: (before, after, { action, choice }) => {
    if (action === "ElectZooKeeperLeader") return (choice as { readonly voters: readonly number[] }).voters.length > 1
    if (before.peers === after.peers) return false
    return Object.entries(after.peers).some(([key, { state, election }]) => {
      const earlier = before.peers[Number(key)]
      if (state !== "looking" || earlier?.state !== "looking" || earlier.election.round !== election.round) return false
      return earlier.election.vote !== null && earlier.election.vote.leader !== election.vote?.leader
    })
  },
})
