import { sameData } from "../../../engine/data.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { joinWithAnd } from "../../story-parts.ts"
import type { Written } from "../client/plain-clients.ts"
import type { Zxid } from "../data/zxid.ts"
import { lastLogged } from "../servers.ts"
import type { Server, Txn, Znode } from "../state.ts"
import { type Scene, when, zxidText } from "./words.ts"

/** The transactions that a leader proposed, and the proposed changes that it forgot. */
export function proposalNews({ before, after }: Scene, id: number): readonly string[] {
  const was = before.peers[id]
  const is = after.peers[id]
  if (was === undefined || is === undefined) return writeNews(before.servers[id], after.servers[id])
  const proposed = is.outstanding.filter(({ txn }) => txn.zxid > was.lastProposed)
  const forgotten = is.forgotten.filter((path) => !was.forgotten.includes(path))
  const taken = after.history.quorum.collisions.slice(before.history.quorum.collisions.length)
  return [
    ...proposed.map(({ txn }) => `proposes ${txnText(txn)}`),
    ...when(
      is.state === "leading" && taken.length > 0,
      `chooses the used name ${joinWithAnd(taken)} for a sequential node`,
    ),
    ...when(forgotten.length > 0, `rejects a multi, and forgets the proposed changes of ${joinWithAnd(forgotten)}`),
  ]
}

/** With `grain: atomic` a transaction may be in all snapshots at once, so only the leader's tree shows what it does. */
function writeNews(was: Server | undefined, is: Server | undefined): readonly string[] {
  if (was?.role !== "leading" || is === undefined || lastLogged(is) <= lastLogged(was)) return []
  const old = was.tree
  const now = is.tree
  const changes = Object.keys({ ...old.nodes, ...now.nodes })
    .filter((path) => !sameData(old.nodes[path], now.nodes[path]))
    .map((path) => [path, now.nodes[path] ?? null])
  const ids = Object.keys({ ...old.sessions, ...now.sessions }).map(Number)
  const id = ids.find((one) => one in old.sessions !== one in now.sessions)
  const session = id === undefined ? null : { id, opened: now.sessions[id] ?? null }
  return [`writes ${txnText({ zxid: lastLogged(is), changes: Object.fromEntries(changes), session })}`]
}

/** A zxid, and in brackets what its transaction does. A write that no client of the model has sent needs no words. */
function txnText({ zxid, changes, session }: Txn): string {
  const owner = session?.opened == null ? undefined : formatProcess(session.opened.client)
  const parts = [
    ...when(session !== null, owner ? `a session for ${owner}` : `close session ${zxidText(session?.id ?? 0)}`),
    ...when(session === null && Object.keys(changes).length === 0, "a rejected request"),
    ...Object.entries(changes).flatMap(([path, node]) => changeText(path, node, zxid)),
  ]
  return parts.length === 0 ? zxidText(zxid) : `${zxidText(zxid)} (${joinWithAnd(parts)})`
}

function changeText(path: string, node: Znode | null, zxid: Zxid): readonly string[] {
  if (node === null) return [`delete ${path}`]
  const owner = node.ephemeralOwner === null ? "" : ` for session ${zxidText(node.ephemeralOwner)}`
  if (node.czxid === zxid) return [`create ${path}${owner}`]
  const { by } = (node.data ?? {}) as Partial<Written>
  return when(node.mzxid === zxid && by !== undefined, `a write of ${formatProcess(by ?? "")}`)
}
