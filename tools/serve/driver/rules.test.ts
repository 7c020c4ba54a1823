import { expect, test } from "vitest"
import { findBuiltInSystem } from "../../../src/driver/release.ts"
import { ruleChoices } from "../../../src/formats/spec/choices.ts"
import { type Events, newServedRun } from "../../../test/helpers/serve/served-run.ts"
import type { ServedRules } from "../model/cluster.ts"
import { resolveServedRules, servedSystems, withoutEffect } from "./rules.ts"

const choices = servedSystems.flatMap((name) => ruleChoices(findBuiltInSystem(name)))
const served = choices.filter(({ id }) => !withoutEffect.has(id))
const rulesWith = (...set: [string, string][]) => resolveServedRules(undefined, new Map(set), []).rules

async function played(rules: ServedRules, events: Events, controllers?: number) {
  const run = newServedRun(rules, controllers)
  for (const [event, id] of events) await run.perform(event, id)
  return run
}

test("each choice is listed: in served-choices.txt if a served cluster runs its rule, or else in `withoutEffect`", async () => {
  expect([...withoutEffect].filter((key) => !choices.some(({ id }) => id === key))).toEqual([])
  await expect([...new Set(served.map(({ id }) => `${id}\n`))].sort().join("")).toMatchFileSnapshot(
    "served-choices.txt",
  )
})

test("a rule under which a leader retries forever can be served", async () => {
  const { seen } = await played(rulesWith(["kafka.ineligibleReplicas", "accepted"]), [
    ["cutOff", 3],
    ["write", 1],
  ])
  expect([seen.isRetrying, seen.writes.size]).toEqual([true, 1])
})
