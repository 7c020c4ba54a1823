import { always, alwaysNext, type Where } from "../../src/engine/property.ts"
import { linkName } from "../../src/model/network/state.ts"
import { includesQuorum, serverProcess, type ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { proposedEpoch, synchronisation } from "./situations.ts"

const packetsOn = ({ quorumChannels }: ZooKeeperState, from: number, to: number) =>
  quorumChannels[linkName(serverProcess(from), serverProcess(to))] ?? []

/** A promise shuts out the leaders of all earlier epochs, and every other leader of this one. */
export const epochsArePromisedOnce = alwaysNext<ZooKeeperState>({
  name: "epochs-are-promised-once",
  exercisedBy: proposedEpoch,
  says: "A running server never returns to an earlier epoch, and promises to follow each epoch only once",
  cites: ["zookeeper.epoch-promise", "zookeeper.earlier-epoch"],
  broken(before, after) {
    if (before.peers === after.peers) return null
    for (const server of Object.keys(after.peers).map(Number)) {
      const was = before.servers[server]
      const is = after.servers[server]
      const leader = after.peers[server]?.leader
      if (!was?.up || !is?.up || is.acceptedEpoch > was.acceptedEpoch) continue
      const promises = (state: ZooKeeperState): boolean =>
        leader != null &&
        packetsOn(state, server, leader).some((one) => one.kind === "ACKEPOCH" && one.currentEpoch !== null)
      if (is.acceptedEpoch < was.acceptedEpoch || (promises(after) && !promises(before)))
        return { server, epoch: is.acceptedEpoch, before: was.acceptedEpoch }
    }
    return null
  },
})

/** Every committed transaction is in the history of one server of that majority, and so in that of the leader. */
export const epochsBeginWithAMajority = alwaysNext<ZooKeeperState>({
  name: "epochs-begin-with-a-majority",
  exercisedBy: proposedEpoch,
  says: "A leader proposes an epoch only to a majority. It begins that epoch only with the promises of a majority, none of which has a longer history",
  cites: ["zookeeper.epoch-promise", "zookeeper.history-check"],
  broken(before, after) {
    if (before.peers === after.peers) return null
    for (const leader of Object.keys(after.peers).map(Number)) {
      const was = before.peers[leader]
      const is = after.peers[leader]
      if (was?.state !== "leading" || was.phase !== "discovery" || is?.state !== "leading") continue
      const longer = findLongerHistory(before, after, leader)
      if (longer !== null) return longer
      const hasPromised = (id: number): boolean => id === leader || is.learners[id]?.hasPromised === true
      const isConnected = (id: number): boolean => id === leader || is.learners[id] !== undefined
      if (is.proposedEpoch !== was.proposedEpoch && !includesQuorum(after.servers, "majority", isConnected))
        return { leader }
      if (is.phase === "synchronisation" && !includesQuorum(after.servers, "majority", hasPromised)) return { leader }
    }
    return null
  },
})

/** The next election compares current epochs first. With its old one, the server could lose to a history that its leader has replaced. */
export const acknowledgedEpochsAreStored = always<ZooKeeperState>({
  name: "acknowledged-epochs-are-stored",
  exercisedBy: synchronisation,
  says: "A server acknowledges a new leader only after it has stored that epoch as its current one",
  cites: ["zookeeper.epoch-durable"],
  broken({ peers, servers }) {
    for (const server of Object.keys(peers).map(Number)) {
      if (peers[server]?.synchronisation?.newLeader?.length !== 0) continue
      const { acceptedEpoch: epoch, currentEpoch: before } = servers[server] ?? {}
      if (epoch !== before) return { server, epoch, before }
    }
    return null
  },
})

/** A learner whose promise a leader has just counted, although that promise names a longer history. */
function findLongerHistory(before: ZooKeeperState, after: ZooKeeperState, leader: number): Where | null {
  const { currentEpoch = 0, lastProcessed = 0 } = before.servers[leader] ?? {}
  for (const [id, { hasPromised }] of Object.entries(after.peers[leader]?.learners ?? {})) {
    const learner = Number(id)
    if (!hasPromised || before.peers[leader]?.learners[learner]?.hasPromised) continue
    const [packet] = packetsOn(before, learner, leader)
    if (packet?.kind !== "ACKEPOCH" || packet.currentEpoch === null) continue
    const isAhead =
      packet.currentEpoch === currentEpoch ? packet.lastZxid > lastProcessed : packet.currentEpoch > currentEpoch
    if (isAhead) return { leader, learner }
  }
  return null
}
