// Watches a run of a guided search, and returns its coverage for the corpus. For a replaced rule, it observes each
// call: the input, whether the result differs from the original's, and whether it would after a small edit of the input
// (a near miss). For a rule choice, it compares the run with the original model (differences.ts).

import type { Property } from "../../engine/index.ts"
import type { RunPath } from "../../engine/walk.ts"
import { observeCalls, type RuleCall } from "../../formats/spec/rule-decisions.ts"
import { cached } from "../../support/collections.ts"
import { formatChoice, undoChoice } from "../changed-rules.ts"
import { type ClusterBuilder, type ClusterSpec, requireCluster } from "../clusters/build.ts"
import type { Observation } from "../corpus.ts"
import type { SearchPlan } from "../plan.ts"
import { findDifferences } from "./differences.ts"
import { hashFact, hashWithPairs, listEdits, listInputFeatures } from "./input-features.ts"

/** An observation, and the changed rule that it is about. */
export interface RuleObservation extends Observation {
  readonly rule: string
}

/** Calls `extend`, which adds steps to the path, and returns the observations of those steps. */
export type Probe = (path: RunPath<object>, extend: () => void) => readonly RuleObservation[]

export function newProbe(plan: SearchPlan, build: ClusterBuilder, spec: ClusterSpec): Probe {
  const { model, startDifferences } = requireCluster(build, spec)
  const featuresByCall = new Map<string, readonly Omit<RuleObservation, "length">[]>()
  const originals = new Map(plan.chosenRules.map((one) => [formatChoice(one), build(undoChoice(spec, one))]))
  return (path, extend) => {
    const from = path.steps.length
    const observations: RuleObservation[] = []
    const addDifference = (rule: string, signature: string, length: number): unknown =>
      observations.push({ rule, kind: "difference", features: [hashFact(rule + signature)], length })
    if (from === 0) for (const rule of startDifferences) addDifference(rule, "start", 0)

    const seen = new Set<string>()
    observeCalls((call) => {
      const key = call.rule + call.differs + call.inputText
      if (seen.has(key)) return
      seen.add(key)
      for (const one of cached(featuresByCall, key, () => describeCall(call)))
        observations.push({ ...one, length: path.steps.length })
    }, extend)

    for (const [rule, original] of originals) {
      if (original === undefined) addDifference(rule, "the original rule rejects this cluster", 0)
      else
        for (const { signature, length } of findDifferences(model, original.model, path, from))
          addDifference(rule, signature, length)
    }
    return observations
  }
}

function describeCall({ rule, inputText, differs, differsOn }: RuleCall): readonly Omit<RuleObservation, "length">[] {
  const input: unknown = JSON.parse(inputText)
  const features = listInputFeatures(rule, input)
  if (differs) return [{ rule, kind: "difference", features }]
  const edits = new Set(listEdits(input).flatMap(([name, edited]) => (differsOn(edited) ? name : [])))
  const nearMiss = { rule, kind: "nearMiss", features: hashWithPairs(rule, [...edits]) } as const
  return [{ rule, kind: "input", features }, ...(edits.size > 0 ? [nearMiss] : [])]
}

/** Some properties try a rule on states that the run does not have, so their calls are not observed. */
export function withoutObservation(property: Property<object>): Property<object> {
  const mute = (field: unknown): unknown =>
    typeof field === "function" ? (...args: unknown[]) => observeCalls(undefined, () => field(...args)) : field
  return { ...property, ...Object.fromEntries(Object.entries(property).map(([key, field]) => [key, mute(field)])) }
}
