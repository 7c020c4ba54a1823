import { sameData } from "../../../engine/data.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import type { ClientWriteData } from "../client/plain-clients.ts"
import type { Zxid } from "../data/zxid.ts"
import { lastLogged } from "../servers.ts"
import type { ZkServer, ZkTxn, Znode } from "../state.ts"
import { formatZxid, phraseIf, type ZkStepContext } from "./format.ts"

/**
 * The transactions that a leader proposed, and the proposed changes that it forgot. `outstanding` holds its uncommitted
 * proposals. `forgotten` lists the paths whose proposed changes an older leader loses when a multi fails. With `grain:
 * atomic` a server has no entry in `peers`, and writes without a proposal.
 */
export function describeProposal({ before, after }: ZkStepContext, id: number): readonly string[] {
  const was = before.peers[id]
  const is = after.peers[id]
  if (was === undefined || is === undefined) return describeWrite(before.servers[id], after.servers[id])
  const proposed = is.outstanding.filter(({ txn }) => txn.zxid > was.lastProposed)
  const forgotten = is.forgotten.filter((path) => !was.forgotten.includes(path))
  const taken = after.history.quorum.collisions.slice(before.history.quorum.collisions.length)
  return [
    ...proposed.map(({ txn }) => `proposes ${formatTxn(txn)}`),
    ...phraseIf(
      is.state === "leading" && taken.length > 0,
      `chooses the used name ${joinWithAnd(taken)} for a sequential node`,
    ),
    ...phraseIf(forgotten.length > 0, `rejects a multi, and forgets the proposed changes of ${joinWithAnd(forgotten)}`),
  ]
}

/** With `grain: atomic` a transaction may be in all snapshots at once, so only the leader's tree shows what it does. */
function describeWrite(was: ZkServer | undefined, is: ZkServer | undefined): readonly string[] {
  if (was?.role !== "leading" || is === undefined || lastLogged(is) <= lastLogged(was)) return []
  const old = was.tree
  const now = is.tree
  const changes = Object.keys({ ...old.nodes, ...now.nodes })
    .filter((path) => !sameData(old.nodes[path], now.nodes[path]))
    .map((path) => [path, now.nodes[path] ?? null])
  const ids = Object.keys({ ...old.sessions, ...now.sessions }).map(Number)
  const id = ids.find((one) => one in old.sessions !== one in now.sessions)
  const session = id === undefined ? null : { id, opened: now.sessions[id] ?? null }
  return [`writes ${formatTxn({ zxid: lastLogged(is), changes: Object.fromEntries(changes), session })}`]
}

/** A zxid, and in brackets what its transaction does. A write that no client of the model has sent needs no words. */
function formatTxn({ zxid, changes, session }: ZkTxn): string {
  const owner = session?.opened == null ? undefined : formatProcess(session.opened.client)
  const parts = [
    ...phraseIf(session !== null, owner ? `a session for ${owner}` : `close session ${formatZxid(session?.id ?? 0)}`),
    ...phraseIf(session === null && Object.keys(changes).length === 0, "a rejected request"),
    ...Object.entries(changes).flatMap(([path, node]) => formatChange(path, node, zxid)),
  ]
  return parts.length === 0 ? formatZxid(zxid) : `${formatZxid(zxid)} (${joinWithAnd(parts)})`
}

function formatChange(path: string, node: Znode | null, zxid: Zxid): readonly string[] {
  if (node === null) return [`delete ${path}`]
  const owner = node.ephemeralOwner === null ? "" : ` for session ${formatZxid(node.ephemeralOwner)}`
  if (node.czxid === zxid) return [`create ${path}${owner}`]
  const { by } = (node.data ?? {}) as Partial<ClientWriteData>
  return phraseIf(node.mzxid === zxid && by !== undefined, `a write of ${formatProcess(by ?? "")}`)
}
