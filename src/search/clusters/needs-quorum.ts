// Lets a user's property read the votes of a quorum, although only some clusters of the scenario have one. In the other
// clusters, reading them throws an error, which this file catches, so the property is skipped there. If no cluster of
// the scenario has a quorum, the property could never be checked, so the error is left to end the check.

import type { Model, Property, Where } from "../../engine/index.ts"
import { applyEachAlternative } from "../../formats/spec/variations.ts"
import type { SearchPlan } from "../plan.ts"
import type { BuiltCluster } from "./build.ts"

/** A module can load its own copy of the package, so the error is known by a field and not by its class. */
const needsQuorum = (error: unknown): boolean => (error as { needsQuorum?: boolean } | null)?.needsQuorum === true

function tolerating<Args extends unknown[], T>(evaluate: (...args: Args) => T, otherwise: T): (...args: Args) => T {
  return (...args) => {
    try {
      return evaluate(...args)
    } catch (error) {
      if (needsQuorum(error)) return otherwise
      throw error
    }
  }
}

/** The property in a cluster without a quorum. Nothing if it reads the votes in the first state already, so that no run counts for it. */
function skipVotes(property: Property<object>, { initial }: Model<object>): readonly Property<object>[] {
  if (property.kind === "noDeadlock" || property.kind === "leadsTo") return [property]
  if (property.kind === "sometimes") return [{ ...property, reached: tolerating(property.reached, false) }]
  const broken = property.broken as (...args: unknown[]) => Where | null
  try {
    // The step is a placeholder. This call only shows whether the property reads the votes at once.
    broken(initial, initial, { action: "", choice: {} })
  } catch (error) {
    // The search reports any other error, if it occurs in a real step.
    if (needsQuorum(error)) return []
  }
  return [{ ...property, broken: tolerating(broken, null) } as Property<object>]
}

/** Adapts the user's properties among these to one cluster. */
type ClusterFitter = (cluster: Omit<BuiltCluster, "startDifferences">) => readonly Property<object>[]

export function newClusterFitter({ system, config: scenarioConfig, variations }: SearchPlan): ClusterFitter {
  const own = system.extension?.properties ?? []
  const hasQuorum = (one: unknown): boolean => system.quorum?.(one) !== undefined
  const isNeeded = own.length > 0 && applyEachAlternative(system, scenarioConfig, variations).some(hasQuorum)
  return ({ config, model, properties }) =>
    isNeeded && !hasQuorum(config)
      ? properties.flatMap((one) => (own.includes(one) ? skipVotes(one, model) : one))
      : properties
}
