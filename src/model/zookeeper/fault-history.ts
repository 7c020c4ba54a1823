// For the properties: records what a lost disk, or another list of members, has cost an ensemble.
//
// Such a fault costs nothing if a quorum of the disks still has each transaction and the latest epoch. Otherwise it exposes them. The harm
// comes only when a leader acts on their absence. Quorums are counted as ZooKeeper does, whichever rules a scenario sets or replaces.
//
// With messages, the disks do not tell everything. A leader counts each promise and acknowledgement when it arrives, and its sender may go
// on to another leader. So two quorums can share only the server with the lost disk, although a quorum of the disks remembers its epoch.
// That is checked wherever a leader completes a quorum: when it begins its epoch, when it starts to serve, and when it commits.

import { current } from "../../engine/draft/index.ts"
import { upTo } from "../up-to.ts"
import { epochOf, type Zxid } from "./data/zxid.ts"
import { canElectOne, hasDisjointQuorums, includesQuorum } from "./quorums.ts"
import { holds, lastLogged } from "./servers.ts"
import { ensembleSize, type QuorumFaults, type ZkServer, type ZooKeeperDraft, type ZooKeeperState } from "./state.ts"

/**
 * The record that the properties read as `history.zkFaults`. `exposed` are the transactions that a fault has left on
 * less than a quorum, and `lost` the committed ones among them that are gone. `hasForked` says that the faults have
 * done harm, and then the transactions up to `forgottenEpoch` are exempt. A promise is a server's acceptance of an
 * epoch, and `lostPromise` is the latest epoch that a lost disk had accepted.
 */
const noFaults = (): QuorumFaults => ({ lostDisks: [], exposed: [], lost: [], forgottenEpoch: 0, hasForked: false })

const union = (a: readonly number[], b: readonly number[]): number[] => [...new Set([...a, ...b])].sort((x, y) => x - y)

const isOnQuorum = ({ servers }: ZooKeeperState, has: (server: ZkServer) => boolean): boolean =>
  includesQuorum(servers, "majority", (id) => has(servers[id] as ZkServer))

const isSafe = (state: ZooKeeperState, zxid: Zxid): boolean => isOnQuorum(state, (server) => holds(server, zxid))

/**
 * Whether the disks lost so far can do no harm. In an even ensemble two majorities share two servers, so one lost disk leaves one
 * that remembers. A violation in such a run is caused by a rule, and must not be exempt.
 */
function toleratesLostDisks({ servers, history }: ZooKeeperState): boolean {
  const { seat, members } = servers[1] as ZkServer
  // Without weights (`seat`) and without separate lists of members, a quorum is a plain majority.
  const isPlain = seat === undefined && members === undefined
  return isPlain && ensembleSize(servers) % 2 === 0 && (history.zkFaults?.lostDisks.length ?? 0) < 2
}

/** Whether the servers without a transaction can elect a leader. */
function canBeOutvoted(state: ZooKeeperState, zxid: Zxid): boolean {
  if (toleratesLostDisks(state)) return false
  const { servers } = state
  const { members } = servers[1] as ZkServer
  const without = upTo(ensembleSize(servers)).filter((id) => !holds(servers[id] as ZkServer, zxid))
  return members === undefined
    ? includesQuorum(servers, "majority", (id) => without.includes(id))
    : canElectOne(servers, "majority", without)
}

function update({ history }: ZooKeeperDraft, change: (known: QuorumFaults) => Partial<QuorumFaults>): void {
  const known = current(history.zkFaults) ?? noFaults()
  Object.assign(history, { zkFaults: { ...known, ...change(known) } })
}

/** Exposes the transactions and the epoch of a disk, as far as no quorum has them now. */
function expose(draft: ZooKeeperDraft, disk: ZkServer): void {
  const { zkCompacted, zkCommitted } = draft.history
  // `zkCompacted` is the newest transaction in every server's snapshot, and `zkCommitted` lists the later commits.
  const had = [zkCompacted, ...zkCommitted, ...disk.log.map(({ zxid }) => zxid)].filter((zxid) => holds(disk, zxid))
  const isRemembered = isOnQuorum(draft, ({ acceptedEpoch }) => acceptedEpoch >= disk.acceptedEpoch)
  update(draft, ({ exposed, forgottenEpoch }) => ({
    exposed: union(
      exposed,
      had.filter((zxid) => !isSafe(draft, zxid)),
    ),
    forgottenEpoch: Math.max(forgottenEpoch, isRemembered ? 0 : disk.acceptedEpoch),
  }))
}

/** Call it once the server's disk is empty. `disk` is the server as it was. */
export function recordLostDisk(draft: ZooKeeperDraft, id: number, disk: ZkServer): void {
  expose(draft, disk)
  update(draft, ({ lostDisks }) => ({ lostDisks: union(lostDisks, [id]) }))
  if (draft.peers[id] !== undefined)
    update(draft, ({ lostPromise = 0 }) => ({ lostPromise: Math.max(lostPromise, disk.acceptedEpoch) }))
  recordLost(draft, (zxid) => Object.values(draft.servers).every((server) => !holds(server, zxid)))
}

/** With another list of members, the servers that have a transaction may be no quorum any more. */
export function recordMemberChange(draft: ZooKeeperDraft): void {
  for (const server of Object.values(draft.servers)) expose(draft, current(server))
  if (hasDisjointQuorums(draft.servers)) update(draft, () => ({ hasForked: true }))
}

/** The exposed transactions that are committed, and for which `isLost` holds, are lost for good. */
function recordLost(draft: ZooKeeperDraft, isLost: (zxid: Zxid) => boolean): void {
  const { zkFaults, zkCompacted, zkCommitted } = draft.history
  const lost =
    zkFaults?.exposed.filter((zxid) => (zxid <= zkCompacted || zkCommitted.includes(zxid)) && isLost(zxid)) ?? []
  if (lost.length > 0) update(draft, (known) => ({ lost: union(known.lost, lost), hasForked: true }))
}

/** Call it when a quorum has accepted a leader's epoch, before that leader synchronises any follower. */
export function recordNewLeader(draft: ZooKeeperDraft, leader: ZkServer, epoch: number): void {
  const { zkFaults } = draft.history
  if (zkFaults === undefined) return
  if (epoch <= zkFaults.forgottenEpoch) zkFaults.hasForked = true
  recordLost(draft, (zxid) => !holds(leader, zxid) && canBeOutvoted(draft, zxid))
}

/** A leader may count the acknowledgement of a lost disk, or of a server that has forgotten its promise to a later leader. */
export function recordCommit(draft: ZooKeeperDraft, zxid: Zxid): void {
  const { zkFaults, zkCommitted } = draft.history
  zkCommitted.push(zxid)
  if (zkFaults === undefined) return
  if (epochOf(zxid) < zkFaults.forgottenEpoch) zkFaults.hasForked = true
  recordExposedCommit(draft, zxid)
}

function recordExposedCommit(draft: ZooKeeperDraft, zxid: Zxid): void {
  if (!draft.history.zkFaults?.exposed.includes(zxid)) return
  if (!isSafe(draft, zxid)) update(draft, () => ({ hasForked: true }))
  recordLost(draft, (one) => one === zxid && canBeOutvoted(draft, zxid))
}

/** Whether some servers are a quorum, and one of them has lost a disk that had accepted this epoch or a later one. */
function restsOnLostDisk(state: ZooKeeperState, epoch: number, isMember: (id: number) => boolean): boolean {
  const { lostDisks = [], lostPromise = -1 } = state.history.zkFaults ?? {}
  if (epoch > lostPromise || toleratesLostDisks(state)) return false
  return lostDisks.some(isMember) && includesQuorum(state.servers, "majority", isMember)
}

/** A promise that a lost disk has forgotten has done harm, so the transactions up to the epoch of that promise become exempt. */
function recordBrokenPromise(draft: ZooKeeperDraft): void {
  update(draft, ({ forgottenEpoch, lostPromise = 0 }) => ({
    forgottenEpoch: Math.max(forgottenEpoch, lostPromise),
    hasForked: true,
  }))
}

/** Whether a server has logged a transaction from before an epoch that another server lacks. */
const hasMoreBefore = (epoch: number, server: ZkServer, other: ZkServer): boolean =>
  server.log.some(({ zxid }) => epochOf(zxid) < epoch && !holds(other, zxid))

/** Whether a leader has already begun an epoch: it has served, or some server has its history or is receiving it. */
const isTaken = ({ servers, peers, history }: ZooKeeperState, epoch: number): boolean =>
  epoch in history.quorum.leaders ||
  Object.entries(servers).some(
    ([id, { acceptedEpoch, currentEpoch }]) =>
      currentEpoch === epoch || (acceptedEpoch === epoch && peers[Number(id)]?.synchronisation != null),
  )

/**
 * Whether a new leader lacks a committed transaction, or brings back one that an earlier leader has discarded. A transaction that
 * `recordNewLeader` records as lost does not count here. That record exempts only the one transaction, whereas a broken promise
 * would exempt whole epochs.
 */
function undoesHistory(state: ZooKeeperState, leader: ZkServer, epoch: number): boolean {
  const { quorum, zkCompacted, zkCommitted, zkFaults } = state.history
  if (isReplaced(state, epoch)) return false
  const isAccountedFor = (zxid: Zxid) =>
    zkFaults?.lost.includes(zxid) || (zkFaults?.exposed.includes(zxid) && canBeOutvoted(state, zxid))
  if ([zkCompacted, ...zkCommitted].some((zxid) => !holds(leader, zxid) && !isAccountedFor(zxid))) return true
  return Object.values(state.servers).some(
    (other) =>
      other.currentEpoch > leader.currentEpoch &&
      other.currentEpoch in quorum.leaders &&
      hasMoreBefore(other.currentEpoch, leader, other),
  )
}

/** Whether the leader of a later epoch has served. A leader that begins its epoch after that gets no quorum for its history. */
export const isReplaced = ({ history }: ZooKeeperState, epoch: number): boolean =>
  Object.keys(history.quorum.leaders).some((other) => Number(other) > epoch)

/** Whether a server that still has its disk has a longer history than a new leader, which therefore must not count its promise. */
function outranks({ servers, history }: ZooKeeperState, id: number, leader: ZkServer, epoch: number): boolean {
  const server = servers[id] as ZkServer
  if (history.zkFaults?.lostDisks.includes(id) || server.acceptedEpoch > epoch) return false
  return (server.currentEpoch - leader.currentEpoch || lastLogged(server) - lastLogged(leader)) > 0
}

/** Call it when a quorum has promised a leader its epoch, before that leader stores the epoch as current. */
export function recordPromises(draft: ZooKeeperDraft, leader: number, epoch: number): void {
  if (draft.history.zkFaults === undefined) return
  const server = draft.servers[leader] as ZkServer
  const hasPromised = (id: number) => id === leader || draft.peers[leader]?.learners[id]?.hasPromised === true
  const mayPromise = (id: number) => hasPromised(id) && !outranks(draft, id, server, epoch)
  if (
    (restsOnLostDisk(draft, epoch, hasPromised) && isTaken(draft, epoch)) ||
    (restsOnLostDisk(draft, server.currentEpoch, mayPromise) && undoesHistory(draft, server, epoch))
  )
    recordBrokenPromise(draft)
}

/**
 * Call it when a leader has committed a proposal or its history with the acknowledgements of some servers.
 * A later leader may have begun meanwhile, with another history.
 */
export function recordAcknowledgements(
  draft: ZooKeeperDraft,
  leader: number,
  hasAcknowledged: (id: number) => boolean,
): void {
  if (draft.history.zkFaults === undefined) return
  const server = draft.servers[leader] as ZkServer
  const epoch = server.currentEpoch
  if (!restsOnLostDisk(draft, epoch, hasAcknowledged)) return
  const { zkCompacted, zkCommitted } = draft.history
  const decided = [zkCompacted, ...zkCommitted].filter((zxid) => holds(server, zxid))
  const differs = (other: ZkServer) =>
    decided.some((zxid) => !holds(other, zxid)) || hasMoreBefore(epoch, other, server)
  if (Object.values(draft.servers).some((other) => other.currentEpoch > epoch && differs(other)))
    recordBrokenPromise(draft)
}

/** Call it when a leader starts to serve, which commits its history. */
export function recordServingLeader(draft: ZooKeeperDraft, leader: number, history: readonly Zxid[]): void {
  const { zkCommitted } = draft.history
  const decided = history.filter((zxid) => !zkCommitted.includes(zxid))
  draft.history.zkCommitted = union(zkCommitted, decided)
  for (const zxid of decided) recordExposedCommit(draft, zxid)
  const hasAcknowledged = (id: number) => id === leader || draft.peers[leader]?.learners[id]?.hasAcknowledged === true
  recordAcknowledgements(draft, leader, hasAcknowledged)
}
