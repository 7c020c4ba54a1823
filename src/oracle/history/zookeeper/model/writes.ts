// What the outcome of a write implies in the reference model of ZooKeeper. A success has one effect. An error can have
// several causes: a `multi` may have failed at any of its writes, and NotEmpty may be due to any child.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { NodePrecondition } from "./facts.ts"
import { parseSequenceNumber } from "./numbered-names.ts"
import { resultsOf, type TreeError, type VisibleTreeResponse, type VisibleTreeWrite, writesOf } from "./operations.ts"
import type { VisibleRequest, VisibleZooKeeper } from "./state.ts"
import { newTrial, type TreeWriteEffect, type TreeWriteTrial } from "./trial.ts"

/** What a write does that succeeds, if it can. The parts of a multi see what those before them have made. */
export function computeEffect(
  state: VisibleZooKeeper,
  request: VisibleRequest,
  response: VisibleTreeResponse = {},
): TreeWriteEffect | undefined {
  const { operation } = request
  const trial = newTrial(state, request)
  if (operation.f === "close" || operation.f === "expire") return trial.endsSession()
  const results = resultsOf(operation, response)
  return writesOf(operation).every((write, index) => trial.writes(write, results[index])) ? trial : undefined
}

/** All reasons for which a write can be rejected with an error, each as what must have held. */
export function* listRejectionCauses(
  state: VisibleZooKeeper,
  request: VisibleRequest,
  { error }: VisibleTreeResponse,
): Iterable<readonly NodePrecondition[]> {
  if (error === undefined || error === "other") {
    yield []
    return
  }
  const trial = newTrial(state, request)
  for (const write of writesOf(request.operation)) {
    for (const preconditions of reasons(state, trial, write, error))
      if (preconditions !== undefined) yield [...trial.preconditions, ...preconditions]
    if (!trial.writes(write, undefined)) return
  }
}

function* reasons(
  state: VisibleZooKeeper,
  trial: TreeWriteTrial,
  write: VisibleTreeWrite,
  error: TreeError,
): Iterable<readonly NodePrecondition[] | undefined> {
  const { path } = write
  if (write.f === "create") {
    const parent = parentOf(path)
    if (error === "NoNode") yield trial.needed({ path: parent, facts: { exists: false } })
    // Somebody may have given a node the name that a sequential one is about to get.
    const isNext = (child: string) =>
      child.slice(0, -10) === path && parseSequenceNumber(child) !== undefined && !trial.isNumbered(child)
    if (error === "NodeExists")
      for (const name of write.sequential ? trial.childrenOf(parent).filter(isNext) : [path])
        yield trial.needed({ path: name, facts: { exists: true } })
    if (error === "NoChildrenForEphemerals")
      yield trial.needed({ path: parent, facts: { exists: true, ephemeral: true } })
    return
  }
  const { version = -1 } = write
  if (error === "NoNode") yield trial.needed({ path, facts: { exists: false } })
  if (error === "BadVersion" && version !== -1)
    yield trial.needed({ path, facts: { exists: true }, notVersion: version })
  if (error !== "NotEmpty" || write.f !== "delete") return
  const node = trial.needed({ path, facts: { exists: true, ...(version !== -1 && { version }) } })
  if (node === undefined) return
  for (const child of trial.childrenOf(path)) {
    const found = trial.needed({ path: child, facts: { exists: true } })
    if (found !== undefined) yield [...node, ...found]
  }
  // If the nodes at the start are unknown, the child may be one that no line has mentioned.
  if (state.others.exists === undefined) yield node
}
