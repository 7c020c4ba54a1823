// Finds the responses that a report lists as expected, in place of an impossible one. It orders all earlier steps, and
// reads the response off the resulting tree. A read may come from a lagging server, so it also undoes the last changes
// one by one, as far as the client can still have missed them. Only one order is tried, so the list may be incomplete.

import type { TreeError } from "../model/operations.ts"
import { isRefused } from "../search/refusing.ts"
import { type OrderingLimits, type OrderingProblem, search } from "../search/search.ts"
import type { SearchTree, SearchTreeNode } from "../search/tree.ts"
import { blankStep, type OrderingStep, type OrderingWrite, partOf } from "../steps/step.ts"
import { formatNodeFields } from "../text.ts"
import { sliceUpTo } from "./excerpt.ts"

/** How many earlier states of the tree are asked what a read would have shown. */
const statesMax = 64

/**
 * Beyond this line no expected responses are listed, because finding them takes a second search of all earlier lines.
 */
const linesMax = 10_000

/** Some responses that a step could have had: those of the last states in one order of all steps before it. */
export function findAllowedResponses(
  problem: OrderingProblem,
  step: OrderingStep,
  effort: OrderingLimits,
): readonly string[] {
  const { f, path } = step.source?.request.event ?? {}
  if (step.kind === "event" || path === undefined || f === "sync" || step.line > linesMax) return []
  const { client, session, line, awaits } = step
  // An empty step takes the place of the impossible response. It keeps the rule that a client sees no change before its
  // watch has announced it, so the order cannot include such a change.
  const last: OrderingStep = { ...blankStep, client, session, sent: line, line, after: line, awaits }
  const before = sliceUpTo(problem, line - 1)
  const found = search({ ...before, steps: [...before.steps.filter(({ sent }) => sent !== step.sent), last] }, effort)
  if (found.kind !== "ordered") return []
  const { tree, back } = found
  const [part] = step.parts
  if (part !== undefined) return predictWrite(tree, partOf(part.write))
  const responses = [predictRead(tree, tree.nodeAt(path), f)]
  // `back` undoes the end of the order. That must stop at a step which the read has seen: one of its own client, or one that
  // was answered before its `after` line.
  const isBefore = (other: OrderingStep) => other !== last && (other.client === client || other.line < step.after)
  for (let undone = back(); undone !== undefined && responses.length < statesMax; undone = back()) {
    if (awaits.length > 0 || undone.some(isBefore)) break
    responses.unshift(predictRead(tree, tree.nodeAt(path), f))
  }
  return [...new Set(responses.filter((response) => response !== undefined))]
}

function predictRead(tree: SearchTree, node: SearchTreeNode, f: string | undefined): string | undefined {
  const { value, version, isListed } = node.known
  const exists = tree.exists(node)
  if (exists !== true) {
    if (exists === undefined) return undefined
    return f === "exists" ? "it does not exist" : "NoNode"
  }
  if (f !== "children")
    return formatNodeFields({ version, value: f === "get" ? (value as string | undefined) : undefined })
  const names = [...(node.children?.values() ?? [])].filter(({ known }) => known.exists).map(({ name }) => name)
  return isListed && !names.some((name) => name.includes("\0")) ? `[${names.sort().join(", ")}]` : undefined
}

/** In the order in which ZooKeeper checks them. */
const errors: readonly TreeError[] = ["NoNode", "NodeExists", "NoChildrenForEphemerals", "BadVersion", "NotEmpty"]

function predictWrite(tree: SearchTree, part: OrderingWrite): readonly string[] {
  const { write, path } = part
  if (path === undefined) return []
  const { version } = tree.nodeAt(path).known
  const next = write.f === "set" && version !== undefined ? version + 1 : undefined
  return [errors.find((error) => isRefused(tree, part, error)) ?? formatNodeFields({ version: next })]
}
