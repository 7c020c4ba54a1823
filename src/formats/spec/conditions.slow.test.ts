import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { explore } from "../../engine/index.ts"
import { partAt } from "../../support/validate.ts"
import { ruleChoices } from "./choices.ts"
import { findUnmetCondition } from "./conditions.ts"
import { configsByGrain } from "./grains.ts"
import { isSwitchedOff } from "./optional-part.ts"
import { applyOverrides } from "./overrides.ts"
import type { System } from "./system.ts"

/** What a few seeded runs do: the steps of each action, and the states that they reach. */
function runsOf(system: System, config: unknown) {
  const { coverage, states } = explore(system.model(config), [], { runs: 4, depth: 150, seed: 1 })
  return { taken: Object.entries(coverage.actions).filter(([, steps]) => steps > 0), states }
}

const levels = systems
  .filter(({ name }) => name === "kraft" || name === "zookeeper")
  .flatMap((system) => configsByGrain(system).map((config, level) => ({ name: system.name, level, system, config })))

test.each(levels)(
  "a choice that is said to have no effect changes no run: $name, level $level",
  ({ system, config }) => {
    // To set a choice of transactions switches them on, and then it has an effect.
    const idle = ruleChoices(system).filter(
      ({ path }) => findUnmetCondition(system, config, path) !== undefined && !isSwitchedOff(system, config, path),
    )
    const others = idle.map(({ id, path, values }) => ({
      text: id,
      path,
      value: values.findLast((value) => value !== partAt(config, path)),
    }))
    expect(others.length).toBeGreaterThan(0)
    expect(runsOf(system, applyOverrides(system, config, others))).toEqual(runsOf(system, config))
  },
)
