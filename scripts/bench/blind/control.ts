// Decides whether a violation that a search has found is the work of the planted bug. Replaying its steps with the fix is not enough:
//
// - A fix can derail the steps and leave the harm, so the same events also get other protocol steps.
// - An entry may need several old rules, of which one does harm on its own. So each fix that is enough must remove the violation.
//
// Invariant: nothing here reaches the search, so a control may read the bug's stored trace.

import { propertiesNamed, retrace, type Violation, withParentProperties } from "../../../src/engine/index.ts"
import { listEvents } from "../../../src/engine/random/generate/retime.ts"
import { newRetimer } from "../../../src/engine/random/sample-timings.ts"
import type { Bug } from "../../../src/formats/spec/bugs.ts"
import { findFix } from "../../../src/formats/spec/known-bugs.ts"
import { applyOverrides, type Override } from "../../../src/formats/spec/overrides.ts"
import { propertiesByName, type System } from "../../../src/formats/spec/system.ts"
import { tryOverrides } from "../../../src/formats/spec/variations.ts"
import { readStoredTrace } from "../../../src/formats/trace/stored.ts"
import { type BuiltCluster, newClusterBuilders, type SearchFinding } from "../../../src/search/clusters/build.ts"
import { reproduceIn } from "../../../src/search/clusters/reproduce.ts"
import { newSearchContext } from "../../../src/search/context.ts"
import { listKnownBugs, type SearchPlan } from "../../../src/search/plan.ts"
import { dropSteps } from "../../../src/search/shrink/steps.ts"
import { deliverPromptly } from "../../../src/search/shrink/timing.ts"

/** Rule choices that remove a bug together. */
export type Fix = readonly Override[]

type Cluster = Pick<BuiltCluster, "model" | "properties">
type Counterexample = Pick<Violation, "property" | "steps">

/** The timings that a control tries. For a shrunk counterexample they take a few seconds. */
const timings = 200

/** Whether the faults, requests and repairs of a counterexample violate its property in a cluster, with new protocol steps between them. */
function failsWithOtherSteps({ model, properties }: Cluster, { property, steps }: Counterexample): boolean {
  const target = propertiesNamed(properties, [property])
  if (target.length === 0) return false
  const retimer = newRetimer(model, target)
  const events = listEvents(model, steps)
  for (let seed = 0; seed < timings; seed += 1) {
    // With the fix another broker may lead, so an event may move to it.
    const { violation } = retimer.run({ events, mayReplace: true }, seed)
    if (violation !== undefined && retrace(model, target, violation) !== undefined) return true
  }
  return false
}

/** The whole fix of a bug, and each of its rules that alone makes the bug's stored trace harmless. */
export function listFixes(bug: Bug, system: System, config: unknown): readonly Fix[] {
  const whole = findFix(bug, system, config)
  if (whole.length < 2) return [whole]
  const trace = readStoredTrace(`bugs/${bug.id}`)
  function isEnough(fix: Fix): boolean {
    const fixed = tryOverrides(system, trace.config, fix)
    if (fixed === undefined || tryOverrides(system, config, fix) === undefined) return false
    const model = system.model(fixed)
    const properties = propertiesByName(system, fixed)
    const again = retrace(model, withParentProperties(properties), trace)
    return again === undefined && !failsWithOtherSteps({ model, properties }, trace)
  }
  return [whole, ...whole.map((rule) => [rule]).filter(isEnough)]
}

/** Whether a finding needs the bug of a plan: each of these fixes removes it. */
export function needsBug(plan: SearchPlan, fixes: readonly Fix[], finding: SearchFinding): boolean {
  const context = newSearchContext(plan)
  // Any change of a rule can derail a trace of single messages, so shorter and coarser forms of it are tried too.
  const short = dropSteps(context, finding)
  const coarse = deliverPromptly(context, short)
  return fixes.every((fix) => {
    const { build } = newClusterBuilders({ ...plan, config: applyOverrides(plan.system, plan.config, fix) })
    if ([finding, short, coarse].some((form) => reproduceIn(build, form, {}) !== undefined)) return false
    // In another timing, a known bug could violate the same property.
    return [...new Set([short, coarse])].every(({ spec, violation }) => {
      const cluster = build({ ...spec, fixedBugs: listKnownBugs(plan) })
      return cluster === undefined || !failsWithOtherSteps(cluster, violation)
    })
  })
}
