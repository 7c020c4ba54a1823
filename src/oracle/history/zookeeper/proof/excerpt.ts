// Cuts the start or the end off a ZooKeeper history, so that the rest is small enough to search completely.
//
// An excerpt must allow everything that the whole history allows, or it would prove a false violation. So whatever
// crosses the cut becomes uncertain: a write that is open there may or may not take effect, an older ephemeral node may
// vanish, and a read that may show the tree from before the cut is dropped.

import type { OrderingProblem } from "../search/search.ts"
import {
  isEphemeralRemoval,
  isHidden,
  newEphemeralRemoval,
  type OrderingSession,
  type OrderingStep,
  withoutResponse,
} from "../steps/step.ts"

/** The steps of the lines up to `last`. A write that is answered later may have happened. */
export function sliceUpTo(problem: OrderingProblem, last: number): OrderingProblem {
  const steps: OrderingStep[] = []
  for (const step of problem.steps)
    if (step.sent > last) break
    else if (step.line <= last || isHidden(step)) steps.push(step)
    else steps.push(...withoutResponse(step, false))
  return { ...problem, steps }
}

/**
 * The steps from a line on, which begin with an unknown tree. They allow all that the whole history allows. So if they are
 * impossible, the history is.
 */
export function sliceFrom({ steps, nodes, ...rest }: OrderingProblem, cut: number): OrderingProblem {
  const at = steps.findLastIndex(({ sent }) => sent < cut) + 1
  const before = steps.slice(0, at)
  const after = steps.slice(at)
  const ended = new Set(before.filter(({ ends, line }) => ends && line < cut).map(({ session }) => session))
  const ends = ephemeralsAt(before, cut)
    .filter(({ session }) => !ended.has(session))
    .map(({ session, part }) => newEphemeralRemoval(part, session))
  return { ...rest, steps: [...ends, ...pendingAt(before, cut), ...afterCut(after, before, cut, nodes)] }
}

/**
 * The changes that were sent before the cut, and may take effect after it. A change is omitted if a later write of its
 * session, or the session's end, was answered before the cut, because it cannot take effect after that.
 */
function pendingAt(before: readonly OrderingStep[], cut: number): readonly OrderingStep[] {
  const closed = new Set<OrderingSession>()
  const pending: OrderingStep[] = []
  for (const step of before.toReversed())
    if (step.line < cut) {
      if (step.isWrite || step.ends) closed.add(step.session)
    } else if (step.kind === "change" && (isEphemeralRemoval(step) || !closed.has(step.session)))
      pending.push(...(isHidden(step) ? [step] : withoutResponse(step, true)))
  return pending.reverse()
}

/**
 * The ephemeral nodes that may exist at the cut. A node is certainly gone only if a delete was sent after its create was
 * answered, and succeeded before the cut.
 */
function ephemeralsAt(before: readonly OrderingStep[], cut: number) {
  /** By path, when the last deletion was sent that is known to be done. */
  const deleted = new Map<string | undefined, number>()
  const changes = before.filter(({ kind }) => kind === "change")
  for (const { parts, line, sent } of changes)
    for (const { write, path } of parts) if (write.f === "delete" && line < cut) deleted.set(path, sent)
  return changes.flatMap(({ parts, session, line }) =>
    parts.flatMap((part) =>
      part.write.f === "create" && part.write.ephemeral && (deleted.get(part.path) ?? 0) <= line
        ? { session, part }
        : [],
    ),
  )
}

/** A read may show the tree as it was long before the cut. It counts only once its client has certainly passed the cut. */
function afterCut(
  rest: readonly OrderingStep[],
  before: readonly OrderingStep[],
  cut: number,
  nodes: OrderingProblem["nodes"],
): readonly OrderingStep[] {
  // A client has passed the cut once its step must follow the cut, or shows a zxid or data from after the cut.
  const zxid = rest.find((step) => step.isWrite && step.kind === "change" && step.zxid !== undefined)?.zxid
  const passed = new Set<string>()
  let old: ReadonlySet<unknown> | undefined

  /** Whether a read shows data that nobody had written before the cut. */
  function showsNewData({ preconditions: [precondition] }: OrderingStep): boolean {
    if (precondition?.facts.value === undefined || nodes === undefined || nodes.includes(precondition.path))
      return false
    old ??= new Set(
      before.flatMap(({ parts }) =>
        parts.flatMap(({ write }) => (write.f === "create" || write.f === "set" ? [write.value] : [])),
      ),
    )
    return !old.has(undefined) && !old.has(precondition.facts.value)
  }

  return rest.filter((step) => {
    if (isHidden(step) || step.kind === "event" || passed.has(step.client)) return true
    const hasPassed = step.after >= cut || (zxid !== undefined && (step.zxid ?? 0) >= zxid) || showsNewData(step)
    if (hasPassed) passed.add(step.client)
    return hasPassed
  })
}
