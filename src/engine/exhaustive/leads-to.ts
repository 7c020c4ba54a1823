// Decides `leadsTo` properties on the whole graph of states, after a complete search.
//
// A state is waiting if `eventually` is false in it, and a trigger if `whenever` is true in it. A property is violated
// exactly if a waiting trigger has a path of waiting states to a place where a fair run can stay for ever. That is a
// state in which the run may stop, or a core (a fair cycle) of waiting states.

import { countRoots } from "../initial-states.ts"
import { listMembers, type MemberLeadsTo } from "../leads-to-members.ts"
import { newRowStateChecker } from "../memo/checkers.ts"
import type { RowModel } from "../memo/row-model.ts"
import type { EnabledStep } from "../model.ts"
import { always, type LeadsTo, type Property } from "../property.ts"
import type { BoundHit } from "../report.ts"
import { expectBoolean } from "../return-values.ts"
import type { LeadsToVerdict, LeadsToVerdicts } from "../verdict.ts"
import type { UnconfirmedViolation } from "./confirm.ts"
import { type EdgesOf, findShortestPath, newFairCycles } from "./fair-cycles.ts"
import type { FairEdge } from "./fair-graph.ts"
import { findLimitHit, type HealingLimits, limitsCheckEvery } from "./liveness.ts"
import { newSccFinder } from "./strongly-connected.ts"
import { newWholeGraph, type WholeGraph } from "./whole-graph.ts"

export interface LeadsToResult<S> {
  readonly found: readonly UnconfirmedViolation<S>[]
  readonly verdicts: LeadsToVerdicts
  /** The limit that stopped the check, or null. */
  readonly cut: BoundHit | null
  readonly bytes: number
}

/** Checks the `leadsTo` properties among these, up to the first violation unless `limits.all` is set. */
export function checkLeadsTo<S extends object>(
  rowModel: RowModel<S>,
  properties: readonly Property<S>[],
  limits: HealingLimits,
): LeadsToResult<S> {
  const checked = properties.filter((property) => property.kind === "leadsTo")
  const found: UnconfirmedViolation<S>[] = []
  const verdicts = new Map<string, LeadsToVerdict>()
  if (checked.length === 0) return { found, verdicts, cut: null, bytes: 0 }
  const graph = newWholeGraph(rowModel)
  let cut: BoundHit | null = null
  let calls = 0
  function mayGoOn(): boolean {
    if (calls % limitsCheckEvery === 0) cut ??= findLimitHit(graph, limits)
    calls += 1
    return cut === null
  }
  for (const property of graph.build(mayGoOn) ? checked : []) {
    const result = checkMembers(rowModel, graph, property, mayGoOn)
    if (result === "stopped") break
    if ("verdict" in result) verdicts.set(property.name, result)
    else found.push(result)
    if (found.length > 0 && !limits.all) break
  }
  return { found, verdicts, cut, bytes: graph.bytes() }
}

/**
 * Checks a property for each of its members, such as each broker. If `whenever` is never true for one member, the whole
 * property is unreached, because that member's name may be misspelt.
 */
function checkMembers<S extends object>(
  rowModel: RowModel<S>,
  graph: WholeGraph,
  property: LeadsTo<S>,
  mayGoOn: () => boolean,
): UnconfirmedViolation<S> | LeadsToVerdict | "stopped" {
  let unreached: LeadsToVerdict | undefined
  for (const member of listMembers(property)) {
    const result = checkMember(rowModel, graph, property, member, mayGoOn)
    if (result === "unreached") unreached ??= { verdict: result, ...(property.each && { where: member.where }) }
    else if (result !== "holds") return result
  }
  return unreached ?? { verdict: "holds" }
}

function checkMember<S extends object>(
  rowModel: RowModel<S>,
  graph: WholeGraph,
  property: LeadsTo<S>,
  member: MemberLeadsTo<S>,
  mayGoOn: () => boolean,
): UnconfirmedViolation<S> | "holds" | "unreached" | "stopped" {
  const { list } = rowModel.transitions.steps
  const cycles = newFairCycles(list)
  const { isTrigger, isWaiting } = newStateTests(rowModel, graph, property, member)
  const waitingEdges: EdgesOf = (state) => graph.edges(state).filter(({ to }) => isWaiting(to))
  /** By state: 1 where a fair run can stay. */
  const canStay = new Uint8Array(graph.count())
  const cores: (readonly number[])[] = []
  let isViolated = false
  const components = newSccFinder(
    (state) => waitingEdges(state).map(({ to }) => to),
    (states) => {
      const stops = states.filter((state) => cycles.mayStop(graph.edges(state)))
      const ownCores = cycles.findCores(states, graph.edges, mayGoOn)
      for (const core of ownCores) cores.push(core)
      for (const some of [stops, ...ownCores]) for (const state of some) canStay[state] = 1
      isViolated ||= stops.length + ownCores.length > 0
    },
    mayGoOn,
  )

  function runThrough(trigger: number): UnconfirmedViolation<S> {
    const named = (edges: readonly FairEdge[]) => edges.map(({ step }) => list[step] as EnabledStep<S>)
    const wait = findShortestPath(waitingEdges, trigger, (state) => canStay[state] === 1)
    const last = wait.at(-1)?.to ?? trigger
    const core = cores.find((states) => states.includes(last))
    const loop = core === undefined ? [] : cycles.loopIn(core, graph.edges, last)
    return { property, steps: named([...graph.wayTo(trigger), ...wait]), loop: named(loop), shortest: null }
  }

  let isReached = false
  for (let state = countRoots(rowModel.model); state < graph.count(); state += 1) {
    if (!mayGoOn()) return "stopped"
    if (!isTrigger(state)) continue
    isReached = true
    if (isWaiting(state) && !components.visit(state)) return "stopped"
    if (isViolated) return runThrough(state)
  }
  if (!mayGoOn()) return "stopped"
  return isReached ? "holds" : "unreached"
}

type StateTest = (state: number) => boolean

function newStateTests<S extends object>(
  { model, catalogue, recorder }: RowModel<S>,
  graph: WholeGraph,
  { name, says }: LeadsTo<S>,
  { whenever, eventually }: MemberLeadsTo<S>,
): { readonly isTrigger: StateTest; readonly isWaiting: StateTest } {
  /**
   * Memoizes a test of states, by disguising it as an invariant that is violated where the test is true. An answer of
   * -1 is not known yet.
   */
  function newTest(key: string, isTrue: (state: S) => boolean): StateTest {
    const broken = (state: S) => (expectBoolean(key, isTrue(state)) ? {} : null)
    const checker = newRowStateChecker([always({ name, says, broken })], catalogue, recorder)
    const answers = new Int8Array(graph.count()).fill(-1)
    return (state) => {
      if (answers[state] === -1) answers[state] = checker.lookUp(graph.row(state))
      return answers[state] !== 0
    }
  }
  const initial = new Set(countRoots(model) === 0 ? [0] : graph.edges(0).map(({ to }) => to))
  const isDone = newTest("eventually", eventually)
  return {
    isTrigger: whenever === "initially" ? (state) => initial.has(state) : newTest("whenever", whenever),
    isWaiting: (state) => !isDone(state),
  }
}
