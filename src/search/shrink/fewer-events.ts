// A shrinking pass for long counterexamples, which removes events: faults, requests and repairs. shrink-finding.ts runs it.

import { type Chance, type Model, retrace, type Step } from "../../engine/index.ts"
import { listEvents } from "../../engine/random/generate/retime.ts"
import { newRetimer, type Retimer } from "../../engine/random/sample-timings.ts"
import { cached } from "../../support/collections.ts"
import { type BuiltCluster, type ClusterSpec, requireCluster, type SearchFinding } from "../clusters/build.ts"
import type { SearchContext } from "../context.ts"
import { deriveChance } from "../plan.ts"
import { dropSteps } from "./steps.ts"
import { listCoarserSpecs, shortLength } from "./timing.ts"

/**
 * The limit is on attempts and not on states, so that a long trace gets as many attempts as a short one. The run of an
 * attempt may be `spareSteps` longer than the finding.
 */
const limits = { attempts: 300, spareSteps: 40 } as const

/** Each attempt picks one of these numbers, and omits something so often. That is either one event, or all events of its type. */
const omissions = [0, 1, 1, 1, 2, 2, 3, 5]
const wholeTypeProbability = 0.3

interface FewerEventsOptions {
  /** Each round makes other attempts. */
  readonly round?: number
  /** Set if the result may only have events of the finding, and none on another broker or partition. */
  readonly keepsChoices?: boolean
}

/**
 * Shrinks a long counterexample by its faults, requests and repairs. Removing one derails the messages that follow
 * it, so each attempt keeps some events and generates the protocol's steps again, mostly in a model that needs fewer
 * steps. Each success is the next source of events.
 */
export function dropEventsAndRetime(
  context: SearchContext,
  found: SearchFinding,
  { round = 0, keepsChoices = false }: FewerEventsOptions = {},
): SearchFinding {
  const { plan, build, shouldStop } = context
  const { property, length, shrunkFrom = length } = found.violation
  const specs = listCoarserSpecs(plan, build, found.spec)
  const chance = deriveChance(plan.seed, "fewer events", round)
  const retimers = new Map<BuiltCluster, Retimer>()
  const eventsOf = ({ spec, violation }: SearchFinding): readonly Step[] =>
    listEvents(requireCluster(build, spec).model, violation.steps)
  let best = found
  /** The finding whose events the next attempt uses. It can be longer than `best`, if it has fewer events. */
  let source = found

  function attempt(spec: ClusterSpec): SearchFinding | undefined {
    const cluster = build(spec)
    if (cluster === undefined) return undefined
    const { model } = cluster
    const target = cluster.properties.filter(({ name }) => name === property)
    const events = omitSome(model, eventsOf(source), chance)
    // A `Retimer` runs such a script: it takes the events in order, and generates the protocol's steps between them.
    const script = { events, mayReplace: !keepsChoices, stepsMax: length + limits.spareSteps }
    const { violation } = cached(retimers, cluster, () => newRetimer(model, target)).run(script, chance.below(2 ** 31))
    if (violation === undefined) return undefined
    // New steps are not shrunk yet, so a longer trace with fewer events is progress too.
    const isProgress =
      violation.length < best.violation.length || eventsOf({ spec, violation }).length < eventsOf(source).length
    const again = isProgress ? retrace(model, target, violation) : undefined
    return again && dropSteps(context, { spec, violation: { ...again, shrunkFrom } })
  }

  for (let number = 0; number < limits.attempts && best.violation.length > shortLength && !shouldStop(); number += 1) {
    const isSameModel = source !== found && chance.happens(0.5)
    source = attempt(isSameModel ? source.spec : (specs[number % specs.length] as ClusterSpec)) ?? source
    if (source.violation.length < best.violation.length) best = source
  }
  return best
}

/** Repairs stay. One whose fault is gone is impossible, and so is left out anyway. */
function omitSome({ actions }: Model<object>, events: readonly Step[], chance: Chance): readonly Step[] {
  const isRepair = (action: string): boolean => actions.some(({ name, kind }) => name === action && kind === "healing")
  let kept = events.filter(({ action }) => !isRepair(action))
  for (let left = chance.pick(omissions); left > 0 && kept.length > 1; left -= 1) {
    const omitted = chance.pick(kept)
    const isWholeType = chance.happens(wholeTypeProbability)
    kept = kept.filter((one) => (isWholeType ? one.action !== omitted.action : one !== omitted))
  }
  return events.filter((one) => isRepair(one.action) || kept.includes(one))
}
