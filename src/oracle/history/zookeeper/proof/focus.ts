// Reduces a ZooKeeper history to what it says about a few nodes, so that decide.ts can search it completely. A stale
// read of /a, for example, is impossible whatever happened to /b. `listFocuses` guesses the nodes from the steps at
// which the search was stuck, and `focusOnPaths` removes the rest.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { NodeFacts, NodePrecondition } from "../model/facts.ts"
import { childPath } from "../model/nodes.ts"
import type { OrderingProblem, SuspectStep } from "../search/search.ts"
import { listPreconditions, pathsOf } from "../steps/preconditions.ts"
import {
  isHidden,
  lists,
  nameOf,
  none,
  type OrderingSession,
  type OrderingStep,
  type OrderingWrite,
} from "../steps/step.ts"

/**
 * What the steps say about a few nodes. Other steps keep only their place in their session, and only from the line `near` on.
 * This allows all that the steps themselves allow, and has far fewer orders.
 */
export function focusOnPaths(problem: OrderingProblem, paths: readonly string[], near: number): OrderingProblem {
  const { steps } = problem
  const deleted = new Set(
    steps.flatMap(({ parts }) => parts.flatMap(({ write }) => (write.f === "delete" ? write.path : []))),
  )
  const isMeant = ({ write, path }: OrderingWrite): boolean =>
    path === undefined ? paths.some((one) => one.startsWith(write.path)) : paths.includes(path)
  const partOf = (part: OrderingWrite): OrderingWrite => ({
    ...part,
    shown: part.shown && withoutCounts(part.shown),
    // A parent that is deleted and created again counts from 0, so the numbers of its children say nothing about their
    // order.
    number: deleted.has(parentOf(part.write.path)) ? undefined : part.number,
  })

  /** A sequential sibling stays for its number, which rules out the names before it. */
  function partsOf(part: OrderingWrite, isNear: boolean): readonly OrderingWrite[] {
    if (isMeant(part)) return [partOf(part)]
    const { write, path, number } = partOf(part)
    const isSibling = isNear && number !== undefined && paths.some((one) => one.startsWith(write.path))
    return isSibling ? [{ write: { f: "create", path: write.path, sequential: true }, path, number }] : none
  }

  /** The sessions with a hidden write. Their next write is kept, because the hidden one cannot take effect after it. */
  const waiting = new Set<OrderingSession>()

  /** The last write of each client stays too, because its later reads show nothing older. */
  const lastWrites = new Map(
    steps.flatMap((step) => (step.isWrite && step.line < near ? [[step.client, step] as const] : [])),
  )
  const isAnchor = (step: OrderingStep): boolean =>
    lastWrites.get(step.client) === step || (step.isWrite && waiting.has(step.session))

  /** Updates `waiting` with a step that is kept, and returns that step as a list. */
  function noted(step: OrderingStep | undefined): readonly OrderingStep[] {
    if (step?.isWrite && isHidden(step)) waiting.add(step.session)
    else if (step?.isWrite) waiting.delete(step.session)
    return step === undefined ? none : [step]
  }

  /**
   * What remains of a step: its writes to the chosen nodes, or else a `look` that keeps its position and what it showed
   * of them. Undefined if the step is dropped.
   */
  function stepOf(step: OrderingStep): OrderingStep | undefined {
    const { kind, watches, ends, sent } = step
    if (kind === "event")
      return watches.every((one) => one.kind === "data" && paths.includes(one.path)) ? step : undefined
    const parts =
      kind === "change" ? step.parts.flatMap((part) => partsOf(part, sent >= near && !isHidden(step))) : none
    if (ends || parts.length > 0) return { ...step, parts }
    if (isHidden(step) || (sent < near && !isAnchor(step))) return undefined
    const preconditions = kind === "look" ? selectPreconditions(step, paths) : none
    const kept = watches.filter(({ path }) => paths.includes(path))
    return { ...step, kind: "look", watches: kept, preconditions, listing: undefined, parts: none, error: undefined }
  }

  return { ...problem, isFlat: true, steps: steps.flatMap((step) => noted(stepOf(step))) }
}

/** The facts without the fields that depend on a node's children. */
export const withoutCounts = ({ cversion: _, numChildren: __, pzxid: ___, ...facts }: NodeFacts): NodeFacts => facts

function selectPreconditions(step: OrderingStep, paths: readonly string[]): readonly NodePrecondition[] {
  const { listing } = step
  const own = listPreconditions(step).filter(({ path }) => paths.includes(path))
  const children = paths.filter((path) => path !== "/" && parentOf(path) === listing?.path)
  return [
    ...own.map((precondition) => ({ ...precondition, facts: withoutCounts(precondition.facts) })),
    ...children.map((path) => ({ path, facts: { exists: listing !== undefined && lists(listing, nameOf(path)) } })),
  ]
}

/** How many of the children that differ between two listings are suspected. */
const changedMax = 12

/**
 * The sets of nodes that may suffice to show why a search was stuck, the smallest first. `suspects` are the steps that
 * were in the way there. Each of their nodes is tried alone, and the first two also with the nodes of the same client's
 * previous step.
 */
export function listFocuses(
  steps: readonly OrderingStep[],
  suspects: readonly SuspectStep[],
): readonly (readonly string[])[] {
  const all = suspects.flatMap(({ step, path }) => {
    const before = steps.slice(0, steps.indexOf(step))
    const own = [...(path === undefined ? pathsOf(step) : [path]), ...findChangedChildren(step, before)]
    const last = before.findLast(({ client }) => client === step.client)
    return [...own.map((one) => [one]), ...(last === undefined ? [] : [[...own.slice(0, 2), ...pathsOf(last)]])]
  })
  const distinct = new Map(all.map((some) => [...new Set(some)].sort()).map((some) => [some.join(), some]))
  return [...distinct.values()].sort((a, b) => a.length - b.length)
}

/** The children in which a listing differs from an earlier one. */
function findChangedChildren({ listing, sent }: OrderingStep, before: readonly OrderingStep[]): readonly string[] {
  if (listing === undefined) return none
  const last = before.findLast((step) => step.listing?.path === listing.path && step.line < sent)?.listing
  const gone = last?.names.filter((name) => !lists(listing, name)) ?? []
  const come = listing.names.filter((name) => last === undefined || !lists(last, name))
  return [...gone, ...come].slice(0, changedMax).map((name) => childPath(listing.path, name))
}
