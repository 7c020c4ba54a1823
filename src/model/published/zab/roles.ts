import { clean, cleanInputBuffer } from "./messages.ts"
import { type ReceivedFrom, serverIn, type ZabDraft, type ZabServerId } from "./state.ts"

/** A follower looks for a leader again. What it has delivered stays delivered. */
export function followerShutdown(draft: ZabDraft, id: ZabServerId): void {
  const server = serverIn(draft, id)
  server.state = "LOOKING"
  server.zabState = "ELECTION"
  server.connectInfo = null
}

/** A leader and all servers connected to it look for a leader again, in one step. */
export function leaderShutdown(draft: ZabDraft, id: ZabServerId): void {
  const learners = [...serverIn(draft, id).learners]
  for (const learner of learners) followerShutdown(draft, learner)
  cleanInputBuffer(draft, learners)
  serverIn(draft, id).learners = []
}

/**
 * A leader continues without one learner, which looks for a leader again. `cepochRecv`, `ackeRecv` and `ackldRecv` hold
 * the servers from which the leader has received CEPOCH, ACKEPOCH and the acknowledgement of NEWLEADER. The learner
 * stays in them and still counts towards their quorums, but gets no more messages.
 */
export function loseLearner(draft: ZabDraft, id: ZabServerId, learner: ZabServerId): void {
  const leader = serverIn(draft, id)
  leader.learners = leader.learners.filter((one) => one !== learner)
  disconnect(leader.cepochRecv, learner)
  disconnect(leader.ackeRecv, learner)
  disconnect(leader.ackldRecv, learner)
  followerShutdown(draft, learner)
  clean(draft, id, learner)
}

function disconnect(received: ReceivedFrom, sid: ZabServerId): void {
  const about = received[sid] as { connected: boolean } | undefined
  if (about !== undefined) about.connected = false
}

/** A server begins to lead, with itself as its only learner. */
export function switchToLeader(draft: ZabDraft, id: ZabServerId): void {
  const server = serverIn(draft, id)
  server.state = "LEADING"
  server.zabState = "DISCOVERY"
  server.learners = [id]
  server.cepochRecv = { [id]: { connected: true, epoch: server.acceptedEpoch } }
  server.ackeRecv = {
    [id]: { connected: true, peerLastEpoch: server.currentEpoch, peerHistory: [...server.history] },
  }
  server.ackldRecv = { [id]: { connected: true } }
  server.sendCounter = 0
}

/** A server begins to follow. It is not connected to a leader yet. */
export function switchToFollower(draft: ZabDraft, id: ZabServerId): void {
  const server = serverIn(draft, id)
  server.state = "FOLLOWING"
  server.zabState = "DISCOVERY"
}
