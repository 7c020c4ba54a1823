// Chooses the level of detail ("grain") of an incident's model. A finer level has more faults, such as those of single
// KRaft controllers, but each step takes longer.

import type { Action } from "../../engine/index.ts"
import { findUnmetCondition } from "../../formats/spec/conditions.ts"
import { toOverride } from "../../formats/spec/overrides.ts"
import type { System } from "../../formats/spec/system.ts"
import { tryOverrides } from "../../formats/spec/variations.ts"
import type { DataPath } from "../../support/problem.ts"
import { keysAt, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import { needsOf, type Settings } from "../language/vocabulary.ts"
import type { IncidentDescription } from "../read/description.ts"

/** What is known of a configuration before the events have added to it. */
export interface WrittenConfig {
  readonly config: unknown
  readonly isChosen: (path: DataPath) => boolean
}

export const hasKey = ({ config }: System, path: DataPath): boolean => shapesAt(shapeOf(config), path).length > 0

/**
 * The coarsest level of detail in which all events can happen and the user's settings have an effect, unless the user
 * names one. Each level scores a point for each event written as a step whose action it has, and for each setting that
 * has an effect in it. The coarsest level with the best score wins. `actions` are those of that level, if an event is
 * written as a step.
 */
export function chooseGrain(
  { system, events, vocabulary, cluster, laterWords = [] }: IncidentDescription,
  { config, isChosen }: WrittenConfig,
): { readonly grain: Settings; readonly actions: readonly Action<object>[] } {
  const { key, levels } = vocabulary.grain
  const path = key.split(".")
  const own = String(partAt(config, path))
  const words = [...events.flatMap(({ word }) => word ?? []), ...laterWords]
  const wanted = words.flatMap((word) => needsOf(vocabulary, word).grain ?? [])
  const least = Math.max(...[own, ...wanted].map((level) => levels.indexOf(level)))
  const steps = events.flatMap(({ step }) => step?.action ?? [])
  const shape = shapeOf(system.config)
  // A file with a baseline lists the values of a run that has happened, and not those that a user wants to try.
  const settings = (cluster.baseline === undefined ? keysAt(shape, path.slice(0, -1)) : [])
    .map((name) => [...path.slice(0, -1), name])
    .filter((one) => isChosen(one) && partAt(config, one) !== shapesAt(shape, one)[0]?.default)
  // A cold start has the same actions, and saves the steps that settle the model.
  const quick = hasKey(system, ["start"]) ? [toOverride(["start"], "cold")] : []
  const candidates = (isChosen(path) ? [own] : levels.slice(least)).flatMap((level) => {
    const changed =
      steps.length + settings.length === 0 ? config : tryOverrides(system, config, [...quick, toOverride(path, level)])
    if (changed === undefined) return []
    const actions = steps.length === 0 ? [] : system.model(changed).actions
    const possible = steps.filter((name) => actions.some((one) => one.name === name))
    const effective = settings.filter((one) => findUnmetCondition(system, changed, one) === undefined)
    return { level, actions, score: possible.length + effective.length }
  })
  const [{ level, actions } = { level: own, actions: [] }] = candidates.toSorted((a, b) => b.score - a.score)
  // The level `voters` has one spare controller by default. If the events have caused that level, it gets none, because
  // an event that needs a spare asks for it. An event that is written as a step cannot ask, so one that changes the
  // voters keeps the default.
  const hasNoSpare = level === "voters" && level !== own && !steps.some((name) => name.includes("Voter"))
  return { grain: { [key]: level, ...(hasNoSpare && { "kraft.spareControllers": 0 }) }, actions }
}
