import type { ProcessName } from "../../network/state.ts"
import type { ZkResult } from "../data/operations.ts"
import type { PreparedZkTxn } from "../data/prepare.ts"
import { emptyTree, fromDraft } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import type { DataTree, SessionId, ZkTxn, ZooKeeperDraft } from "../state.ts"
import { propose } from "./broadcast.ts"
import { sendToLearner } from "./connections.ts"
import type { LeaderRequest } from "./messages.ts"
import { canPropose, newestTree, nextZxid, rememberedTree } from "./next-proposal.ts"
import { peerOf } from "./peers.ts"
import { prepareOperation } from "./prepare-operation.ts"

/**
 * A leader turns a client's request into a transaction and proposes it. A rejected request becomes a transaction too:
 * it uses a zxid, and is answered in order (`PrepRequestProcessor`). `from` is the server to which the client is
 * connected. The result travels with the transaction in `answers`, and that server responds when it applies the
 * transaction.
 */
export function prepareRequest(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  from: number,
  client: ProcessName,
  asked: LeaderRequest,
): void {
  if (!canPropose(draft, ensemble, leader)) return
  const zxid = nextZxid(draft, ensemble, leader)
  const { txn, result } =
    asked === "createSession"
      ? prepareSession(draft, leader, from, client, zxid)
      : prepareChange(draft, ensemble, leader, from, asked)
  propose(draft, ensemble, leader, { ...(txn ?? emptyTransaction(zxid)), answers: { server: from, client, result } })
}

function prepareSession(
  draft: ZooKeeperDraft,
  leader: number,
  from: number,
  client: ProcessName,
  zxid: Zxid,
): PreparedZkTxn {
  peerOf(draft, leader).owners[zxid] = from
  return { txn: { zxid, changes: {}, session: { id: zxid, opened: { client } } }, result: { ok: true } }
}

/**
 * Each session belongs to one server. The leader rejects requests that come through another one. `rememberedTree` is
 * the leader's tree with its proposals so far.
 */
function prepareChange(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  from: number,
  { session, operation }: Exclude<LeaderRequest, "createSession">,
): PreparedZkTxn {
  const { owners } = peerOf(draft, leader)
  const owner = owners[session]
  if (owner !== undefined && owner !== from && !ignoresSessionOwner(ensemble)) return { txn: null, result: moved }
  if (owner === undefined) owners[session] = from
  const tree = rememberedTree(draft, leader)
  const sessions = acceptsClosingSessions(ensemble) ? unendedSessions(draft, leader, tree) : tree.sessions
  return prepareOperation(draft, ensemble, leader, { ...tree, sessions }, session, operation)
}

/** The sessions whose end is not yet applied. */
const unendedSessions = (draft: ZooKeeperDraft, leader: number, { sessions }: DataTree): DataTree["sessions"] => ({
  ...fromDraft(draft.servers[leader]?.tree ?? emptyTree()).sessions,
  ...sessions,
})

const moved: ZkResult = { ok: false, error: "SessionMoved" }

const emptyTransaction = (zxid: Zxid): ZkTxn => ({ zxid, changes: {}, session: null })

/**
 * Whether a client may continue its session at a server. If so, the session belongs to that server from now on
 * (`Leader.revalidateSession`).
 */
export function revalidate(draft: ZooKeeperDraft, leader: number, session: SessionId, at: number): boolean {
  const isValid = newestTree(draft, leader).sessions[session] !== undefined
  if (isValid) peerOf(draft, leader).owners[session] = at
  return isValid
}

/**
 * A leader responds to a sync after everything that it has proposed is committed. It does not check whether it still
 * leads. Until its `outstanding` proposals are committed, the sync waits in `syncs`.
 */
export function respondToSync(draft: ZooKeeperDraft, leader: number, learner: number, client: ProcessName): void {
  const peer = peerOf(draft, leader)
  if (peer.outstanding.length === 0) sendToLearner(draft, leader, learner, { kind: "SYNC", client })
  else peer.syncs.push({ server: learner, client, after: peer.lastProposed })
}

/** A leader accepted a write from a server that the session had left. */
const ignoresSessionOwner = ({ behaviour }: EnsembleSetup): boolean => behaviour.sessionOwner === "unchecked"

/** A leader accepted writes of a session whose end it had proposed already. */
const acceptsClosingSessions = ({ behaviour }: EnsembleSetup): boolean => behaviour.closingSessions === "accepted"
