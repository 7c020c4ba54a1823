import { join } from "node:path"
import { expect, test } from "vitest"
import { always, applyEffect, type Model } from "../src/engine/index.ts"
import { withAllowedLosses } from "../src/formats/spec/allowed-losses.ts"
import { readScenario } from "../src/formats/spec/scenario.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { systems } from "./systems.ts"

test.each([
  ["ensemble", "memberChanges", "servers-agree", "ephemerals-have-a-session"],
  ["default", "serverDiskLosses", "epochs-never-fall", "high-watermark-never-falls"],
])("in the scenario %s, %s exempts %s, but not %s", (scenario, budget, exempt, checked) => {
  const { model, allowedLosses } = readScenario(join(packageRoot, `spec/scenarios/${scenario}.yaml`), systems)
  const { initial } = model as Model<{ readonly budgets: Record<string, number> }>
  const failing = [exempt, checked].map((name) => always<object>({ name, says: name, broken: () => ({}) }))
  const violatedIn = (state: object): readonly string[] =>
    withAllowedLosses(model, failing, allowedLosses).flatMap((one) =>
      one.kind === "always" && one.broken(state) ? [one.name] : [],
    )
  const afterFault = applyEffect(initial, ({ budgets }) => {
    budgets[budget] = 0
  })
  expect([initial, afterFault].map(violatedIn)).toEqual([[exempt, checked], [checked]])
})
