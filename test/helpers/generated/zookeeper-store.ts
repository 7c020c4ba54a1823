import type { ZkOperation, ZkResult, ZkWrite } from "../../../src/model/zookeeper/data/operations.ts"
import { prepare } from "../../../src/model/zookeeper/data/prepare.ts"
import { applyTxn, listChildren } from "../../../src/model/zookeeper/data/tree.ts"
import type { DataTree } from "../../../src/model/zookeeper/state.ts"

type Fields = Readonly<Record<string, unknown>>

/** A tree, and the zxid that made it. */
export interface TreeVersion {
  readonly zxid: number
  readonly tree: DataTree
}

export const isWrite = ({ f }: Fields): boolean => f === "create" || f === "set" || f === "delete" || f === "multi"

/** The operation of a request, as the protocol model has it. */
function operationOf(request: Fields): ZkOperation {
  if (request.f !== "multi") return writeOf(request)
  return { op: "multi", operations: (request.operations as readonly Fields[]).map(writeOf) }
}

function writeOf({ f, path, value, version }: Fields): ZkWrite {
  const at = { path: path as string, version: (version as number | undefined) ?? -1 }
  if (f === "create") return { op: f, path: at.path, data: value }
  return f === "set" ? { op: "setData", ...at, data: value } : { op: f === "delete" ? f : "check", ...at }
}

/** The result of a write, and the next moment. Every write has a zxid of its own, also one that is rejected. */
export function written(
  { zxid, tree }: TreeVersion,
  request: Fields,
): { readonly result: ZkResult; readonly next: TreeVersion } {
  const { result, txn } = prepare(tree, null, operationOf(request), zxid + 1)
  return { result, next: { zxid: zxid + 1, tree: txn === null ? tree : applyTxn(tree, txn) } }
}

/** The response to a write, as a history shows it. */
export const respondToWrite = (result: ZkResult): Fields & { readonly type: "ok" | "fail" } =>
  result.ok
    ? { type: "ok", ...(result.version !== undefined && { version: result.version }) }
    : { type: "fail", error: result.error }

/** The response of a server that has come to this tree. */
export function respondToRead({ f, path }: Fields, tree: DataTree): Fields & { readonly type: "ok" | "fail" } {
  const node = tree.nodes[path as string]
  if (f === "sync") return { type: "ok" }
  if (f === "exists") return { type: "ok", exists: node !== undefined, ...(node && { version: node.version }) }
  if (node === undefined) return { type: "fail", error: "NoNode" }
  if (f === "children") return { type: "ok", children: listChildren(tree, path as string) }
  return { type: "ok", value: node.data, version: node.version }
}
