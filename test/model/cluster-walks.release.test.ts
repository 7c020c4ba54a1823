import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { swarm } from "../../src/engine/random/generate/swarm.ts"
import { newRunSeeds } from "../../src/engine/random/run-seeds.ts"
import { PlainWalk } from "../../src/engine/random/walk/plain-walk.ts"
import { enabledSteps } from "../../src/engine/walk.ts"
import { findScenario } from "../../src/formats/spec/find-scenario.ts"
import { readScenario } from "../../src/formats/spec/scenario.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { generalScenarios } from "../helpers/search/general-scenarios.ts"

// A walk skips most guards and goals. That goes wrong if a model derives a value from anything but the state.
test.each([...generalScenarios, "groups"])(
  "a walk through %s finds the steps and goals of the model's own code",
  (name) => {
    const { model, properties } = readScenario(findScenario(name, packageRoot).path, systems)
    const walk = new PlainWalk(model, properties)
    const randomOf = newRunSeeds(1)
    const textOf = ({ action, choice }: { action: string; choice: unknown }) => action + JSON.stringify(choice)
    for (let run = 0; run < 20; run += 1) {
      const pick = swarm(model.actions, randomOf(run), () => {})
      let open = properties.filter((property) => property.kind === "sometimes")
      walk.begin()
      for (let left = 100, next = pick(walk); left > 0 && next !== undefined; left -= 1, next = pick(walk)) {
        const before = walk.state()
        const step = walk.stepOf(next)
        walk.take(next)
        const reached = open.filter((goal) => goal.reached(before, walk.state(), step))
        open = open.filter((goal) => !reached.includes(goal))
        expect(walk.reached).toEqual(reached.map((goal) => goal.name))
        const offered = [...walk.all(() => true)].map((number) => walk.stepOf(number))
        expect(offered.map(textOf)).toEqual(enabledSteps(model, walk.state()).map(textOf))
      }
    }
  },
)
