// Turns a saved trace into a scenario and a list of events, so that `check` can try other timings of them.

import type { Property, Step, Violation } from "../../engine/index.ts"
import { listEvents } from "../../engine/random/generate/retime.ts"
import { readAccepted } from "../../formats/spec/allowed-losses.ts"
import { selectByNames } from "../../formats/spec/property-names.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { propertiesByName } from "../../formats/spec/system.ts"
import type { Trace } from "../../formats/trace/read.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatCount } from "../../support/text.ts"
import type { Candidates } from "../replay/guesses.ts"

/** A trace whose events a check tries in other timings. */
export interface TraceEvents extends Pick<Violation, "property" | "steps" | "healing" | "loop"> {
  /** Those of `steps` that are faults, requests or repairs. */
  readonly events: readonly Step[]
  /**
   * Whether `--set` has chosen `prompt`, so that every timing must keep it. Otherwise `prompt` only describes how the
   * trace itself was timed.
   */
  readonly keepsPrompt: boolean
}

/** Enough to find a race that one timing in a hundred has, with 19 of 20 seeds. */
const usualTimings = 300

/**
 * The cluster of a trace as a scenario, with all properties that it guarantees and the trace's own, and the events to
 * try in it.
 */
export function prepareTimings(
  [{ trace, document }, ...others]: Candidates,
  root: string,
): {
  readonly scenario: Scenario
  readonly trace: TraceEvents
} {
  const { file, property, data, overrides } = trace
  const { steps, healing = [], loop = [] } = data
  const events = findEvents(trace)
  if (events.length === 0)
    throw new QuorateError("USAGE", `${file}: expected a fault or a request whose timing can change, found none`)
  const scenario = toTimingsScenario(
    trace,
    `Other timings of the trace's ${formatCount(events.length, "event")}`,
    property,
  )
  const keepsPrompt = overrides.some(({ path }) => path[0] === "prompt")
  const accepted = readAccepted(document, { ...trace, root })
  const guess = trace.guess && { ...trace.guess, listOtherConfigs: () => others.map((one) => one.trace.config) }
  return {
    scenario: { ...scenario, root, accepted, allowedLosses: data.allowedLosses ?? {}, guess },
    trace: { property: property.name, steps, healing, loop, events, keepsPrompt },
  }
}

/** A cluster as a scenario, with all properties that it guarantees and one more. */
export function toTimingsScenario(
  { file, system, config, model, notes, source }: Trace,
  about: string,
  own: Property<object> | undefined,
): Scenario {
  const isOwnChecked =
    own !== undefined && ["always", "alwaysNext", "afterHealing"].includes(own.kind) && !own.isConditional
  const propertyNames = isOwnChecked ? ["all", own.name] : ["all"]
  return {
    file,
    about,
    system,
    config,
    notes,
    source,
    model,
    properties: selectByNames(system, config, [], propertyNames),
    allProperties: propertiesByName(system, config),
    propertyNames,
    variations: [],
    knownBugs: [],
    allowedLosses: {},
    run: { runs: usualTimings, strategy: "events" },
  }
}

/**
 * `--set` can remove an action from the model. Its steps must still be listed as events, although they are never
 * possible, so the trace's own model is asked in that case.
 */
function findEvents({ system, model, data }: Trace): readonly Step[] {
  const isComplete = data.steps.every(({ action }) => model.actions.some(({ name }) => name === action))
  return listEvents(isComplete ? model : system.model(data.config), data.steps)
}
