import type { ZkError, ZkWrite } from "../../../model/zookeeper/data/operations.ts"
import { prepare } from "../../../model/zookeeper/data/prepare.ts"
import { applyTxn, parentOf } from "../../../model/zookeeper/data/tree.ts"
import type { DataTree } from "../../../model/zookeeper/state.ts"
import type { Part } from "./operations.ts"
import { type Change, now, type Session, type State, treeOf } from "./state.ts"

/** A part that succeeds. `path` has the number of a sequential node. */
export interface Done extends Part {
  readonly newVersion: number | undefined
  /** Differs from that of an earlier parent with the same path. */
  readonly parent: string
}

/** What some parts do, one after another, up to the first that fails. */
export interface Plan {
  readonly tree: DataTree
  readonly changes: readonly Change[]
  readonly done: readonly Done[]
  readonly error?: ZkError
}

export function planOf(state: State, { number }: Session, parts: readonly Part[]): Plan {
  let tree: DataTree = { nodes: treeOf(state).nodes, sessions: { [number]: { client: "" } } }
  const done: Done[] = []
  for (const part of parts) {
    const { result, txn } = prepare(tree, number, writeOf(part), now(state) + 1)
    if (!result.ok) return { tree, changes: [], done, error: result.error }
    const parent = `${parentOf(part.path)} ${tree.nodes[parentOf(part.path)]?.czxid}`
    done.push({ ...part, path: result.path ?? part.path, newVersion: result.version, parent })
    if (txn !== null) tree = applyTxn(tree, txn)
  }
  return { tree, changes: done.flatMap(changesOf), done }
}

function writeOf({ f, value: data, version = -1, ...rest }: Part): ZkWrite {
  return { op: f === "set" ? "setData" : f, data, version, ...rest }
}

function changesOf({ f, path }: Part): readonly Change[] {
  if (f === "check") return []
  if (f === "set") return [{ type: "NodeDataChanged", path }]
  return [
    { type: f === "create" ? "NodeCreated" : "NodeDeleted", path },
    { type: "NodeChildrenChanged", path: parentOf(path) },
  ]
}
