// Predicts the result of a write or a multi, by running it on the data tree of Quorate's ZooKeeper model. It changes no
// state, so commands also use it to choose writes that will succeed.

import type { ZkError, ZkWrite } from "../../../src/model/zookeeper/data/operations.ts"
import { prepare } from "../../../src/model/zookeeper/data/prepare.ts"
import { applyTxn, parentOf } from "../../../src/model/zookeeper/data/tree.ts"
import type { DataTree } from "../../../src/model/zookeeper/state.ts"
import type { StrictWritePart } from "./operations.ts"
import { now, type StrictNodeChange, type StrictSession, type StrictZooKeeperState, treeOf } from "./state.ts"

/** A part that succeeds. `path` has the number of a sequential node. */
export interface AppliedWritePart extends StrictWritePart {
  readonly newVersion: number | undefined
  /** Identifies the parent by its path and the moment of its create, so that a parent which was created again counts as another. */
  readonly parent: string
}

/** What some parts do, one after another, up to the first that fails. */
export interface TreeWritePlan {
  readonly tree: DataTree
  readonly changes: readonly StrictNodeChange[]
  readonly done: readonly AppliedWritePart[]
  readonly error?: ZkError
}

export function planWrites(
  state: StrictZooKeeperState,
  { number }: StrictSession,
  parts: readonly StrictWritePart[],
): TreeWritePlan {
  let tree: DataTree = { nodes: treeOf(state).nodes, sessions: { [number]: { client: "" } } }
  const done: AppliedWritePart[] = []
  for (const part of parts) {
    // `prepare` checks a write as ZooKeeper's leader does, and returns its transaction. The next moment stands for its zxid.
    const { result, txn } = prepare(tree, number, toModelWrite(part), now(state) + 1)
    if (!result.ok) return { tree, changes: [], done, error: result.error }
    const parent = `${parentOf(part.path)} ${tree.nodes[parentOf(part.path)]?.czxid}`
    done.push({ ...part, path: result.path ?? part.path, newVersion: result.version, parent })
    if (txn !== null) tree = applyTxn(tree, txn)
  }
  return { tree, changes: done.flatMap(listChanges), done }
}

function toModelWrite({ f, value: data, version = -1, ...rest }: StrictWritePart): ZkWrite {
  return { op: f === "set" ? "setData" : f, data, version, ...rest }
}

function listChanges({ f, path }: StrictWritePart): readonly StrictNodeChange[] {
  if (f === "check") return []
  if (f === "set") return [{ type: "NodeDataChanged", path }]
  return [
    { type: f === "create" ? "NodeCreated" : "NodeDeleted", path },
    { type: "NodeChildrenChanged", path: parentOf(path) },
  ]
}
