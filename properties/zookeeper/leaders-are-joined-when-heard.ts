import { sameData } from "../../src/engine/data.ts"
import { alwaysNext } from "../../src/engine/property.ts"
import { includesQuorum, type ReceivedVote, type ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { findReceivedNotification } from "./received-notification.ts"
import { leaderAnnouncement } from "./situations.ts"

/**
 * If an election continues although all votes are in, the server stays out of its ensemble until another message
 * arrives. This is checked when a leader announces itself in the server's own round. The server counts every vote of
 * that round, from looking servers and from leaders. A server that already has a quorum is left out: it only waits for
 * a better vote and ignores other messages.
 */
export const leadersAreJoinedWhenHeard = alwaysNext<ZooKeeperState>({
  name: "leaders-are-joined-when-heard",
  exercisedBy: leaderAnnouncement,
  says: "A LOOKING server joins a leader that announces itself, if a majority votes for that leader in the same round",
  cites: ["zookeeper.established-leader", "zookeeper.election-end"],
  broken: (before, after, step) => {
    if (before.peers === after.peers) return null
    const notification = findReceivedNotification(before, step)
    if (notification === null || notification.state !== "leading" || notification.vote.leader !== notification.from)
      return null
    const was = before.peers[notification.to]
    const is = after.peers[notification.to]
    if (was?.state !== "looking" || is?.state !== "looking" || was.election.isDecided) return null
    const { round, received } = is.election
    if (notification.round !== round) return null
    const isFor = (id: number): boolean => id === notification.from || isSame(received[id], notification)
    return includesQuorum(after.servers, "majority", isFor)
      ? { server: notification.to, leader: notification.from, round }
      : null
  },
})

/** Whether a server has sent the same vote in the same round. */
const isSame = (heard: ReceivedVote | undefined, { vote, round }: ReceivedVote): boolean =>
  heard?.round === round && sameData(heard.vote, vote)
