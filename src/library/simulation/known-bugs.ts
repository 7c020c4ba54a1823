// Decides whether known bugs explain what a simulation violates.
//
// 1. The same events run again with the fixes of all known bugs. A violation there is new, also one that a known bug had hidden.
// 2. A fix can make an event impossible, and a changed rule can be what makes a known bug harmful. That control then proves nothing, so
//    `blame` decides on single steps, as it does in `check`.
// 3. Only `blame` names a bug. It costs as much as a dozen runs, so the caller says when a name is wanted.

import type { Model, Violation } from "../../engine/index.ts"
import { replacedRules } from "../../formats/spec/extension.ts"
import type { KnownBug } from "../../formats/spec/known-bugs.ts"
import { type DrivenState, InvalidEvent } from "../../incidents/events/vocabulary.ts"
import { type AppliedEvent, applyEvent, type PlannedEvent, startSimulation } from "../../incidents/run/simulation.ts"
import { type BuiltCluster, type ClusterSpec, scenarioSpec } from "../../search/clusters/build.ts"
import { blame, findShortestPrefix } from "../../search/known-bugs/blame.ts"
import { cached } from "../../support/collections.ts"
import { guaranteesOf } from "./guarantees.ts"
import { clusterSettles, judgeEvents, judgeRun, listApplied } from "./judge-run.ts"
import { listLinks, type SimulationLink } from "./links.ts"

/** A violation that no known bug explains. */
export interface NewViolation {
  readonly property: string
  /** The known bugs without which it shows. Empty if the simulation itself has it. */
  readonly fixes: readonly KnownBug[]
}

/** Known bugs, and the properties whose violation they excuse. */
export interface Excuse {
  readonly bugs: readonly KnownBug[]
  covers(property: string): boolean
}

/** Neither field is set if known bugs explain everything, but none was named. */
export interface Attribution {
  readonly violation?: NewViolation
  readonly knownBug?: KnownBug
}

/**
 * Decides about the violations that the excuse covers. It first runs the control: the same events with the fixes of the
 * excuse's bugs. If that violates nothing, `blame` replays the single steps to name the bug. That is skipped if the
 * control is proof enough, unless the caller `wantsName`.
 */
export function attribute(link: SimulationLink, { bugs, covers }: Excuse, wantsName: boolean): Attribution {
  const found = judgeRun(link).violations.filter(({ property }) => covers(property))
  const [first] = found
  if (first === undefined) return {}
  const itself = { violation: { property: first.property, fixes: [] } }
  const control = bugs.length === 0 ? undefined : runControl(link, scenarioSpec(bugs.map(({ id }) => id)), first.length)
  if (control === undefined) return itself
  const remaining = control.violations.map(({ property }) => property).filter(covers)
  const [hidden] = remaining
  const same = found.find(({ property }) => remaining.includes(property))
  if (hidden !== undefined) return { violation: { property: same?.property ?? hidden, fixes: same ? [] : bugs } }
  if (!wantsName && control.isFaithful && !needsChangedRule(link, first)) return {}
  const knownBug = nameBug(link, bugs, first)
  return knownBug === undefined ? itself : { knownBug }
}

/** Whether the violation disappears with the original rules, so that the user's changed rule has a part in it. */
function needsChangedRule(link: SimulationLink, violation: Violation): boolean {
  const { system, chosenRules } = guaranteesOf(link.prepared).context.plan
  if (replacedRules(system).length === 0 && !chosenRules.some(({ isWrong }) => isWrong)) return false
  return findViolation(link, { ...scenarioSpec(), originalRules: true }, violation.property) === undefined
}

/** Undefined if the violation belongs to none of these bugs. */
export function nameBug(link: SimulationLink, bugs: readonly KnownBug[], violation: Violation): KnownBug | undefined {
  if (violation.property !== clusterSettles.name) {
    const { knownBug } = blame(guaranteesOf(link.prepared).context, { spec: scenarioSpec(), violation }, bugs)
    return bugs.find(({ id }) => id === knownBug)
  }
  // No list of steps shows that a cluster stays busy, so the events decide.
  const settlesWith = (ids: readonly string[]): boolean =>
    findViolation(link, scenarioSpec(ids), clusterSettles.name) === undefined
  const ids = bugs.map(({ id }) => id)
  return ids.length > 0 && settlesWith(ids) ? bugs[findShortestPrefix(ids, settlesWith) - 1] : undefined
}

interface Control {
  readonly violations: readonly Violation[]
  /** Whether each event within the first `length` steps has had the same effect, and its race too. */
  readonly isFaithful: boolean
}

const starts = new WeakMap<BuiltCluster, AppliedEvent>()

/** Runs the events of a simulation in another build of its cluster. Undefined if that has settings that do not fit together. */
function runControl(link: SimulationLink, spec: ClusterSpec, length: number): Control | undefined {
  const { plan } = link.prepared
  const cluster = guaranteesOf(link.prepared).context.build(spec)
  if (cluster === undefined) return undefined
  const setup = { ...plan.start.after.setup, model: cluster.model as Model<DrivenState>, config: cluster.config }
  const run = [cached(starts, cluster, () => startSimulation(setup))]
  const [start, ...original] = listApplied(link)
  let stepsBefore = start?.steps.length ?? 0
  let isFaithful = true
  for (const [index, event] of listLinks(link)
    .flatMap(({ events }) => events)
    .entries()) {
    const [was, is] = [original[index] as AppliedEvent, tryEvent(run.at(-1) as AppliedEvent, event)]
    const isSame = is?.effect === was.effect && is.after.isInterrupted === was.after.isInterrupted
    if (stepsBefore < length) isFaithful &&= isSame
    stepsBefore += was.steps.length
    if (is !== undefined) run.push(is)
  }
  const properties = cluster.properties.filter(({ kind }) => kind !== "sometimes")
  return { violations: judgeEvents(properties, run).violations, isFaithful }
}

/** A fix can remove the action that an event or its race names. */
function tryEvent({ after }: AppliedEvent, event: PlannedEvent): AppliedEvent | undefined {
  try {
    return applyEvent(after, event)
  } catch (error) {
    if (error instanceof InvalidEvent) return undefined
    throw error
  }
}

/** The violation of a property by the events of a simulation in another build of its cluster, such as one with fixes. */
export const findViolation = (link: SimulationLink, spec: ClusterSpec, property: string): Violation | undefined =>
  runControl(link, spec, 0)?.violations.find((one) => one.property === property)
