import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { joinAtLogEnd, rareUnsafeRules } from "../../../test/helpers/search/rare-rules.ts"
import { readBugs } from "../../formats/spec/bugs.ts"
import { ruleChoices } from "../../formats/spec/choices.ts"
import { extendSystems } from "../../formats/spec/extension.ts"
import { findScenario } from "../../formats/spec/find-scenario.ts"
import { applyOverrides, parseOverride, parseOverrides } from "../../formats/spec/overrides.ts"
import { readScenario } from "../../formats/spec/scenario.ts"
import { search } from "../../library/search.ts"
import { packageRoot } from "../../support/package-root.ts"
import { partAt } from "../../support/validate.ts"
import { newClusterBuilders } from "../clusters/build.ts"
import { newSearchContext } from "../context.ts"
import { runJob } from "../job.ts"
import type { SearchPlan } from "../plan.ts"
import { createPlan } from "../plan.ts"
import { newFittedTraces } from "./fit.ts"
import { hasRegressed } from "./replay.ts"

const scenario = (name: string, ...set: string[]) =>
  readScenario(findScenario(name).path, systems, { overrides: set.map(parseOverride) })

function replayed(plan: SearchPlan, name: string, traces = newFittedTraces(plan)) {
  const context = { ...newSearchContext({ ...plan, chosenRules: [] }), traces }
  return runJob(context, { ...context.schedule.slotAt(0), fixedBugs: [], entries: [] }, [{ trace: name }]).tally
}

/** The general scenario rules out what these bugs need. */
const notAllowed = {
  "KAFKA-6835": "records together with a change of unclean.leader.election.enable",
  "KAFKA-7335": "a property after ZooKeeper has lost its disk",
}

const bugs = readBugs(join(packageRoot, "spec/bugs"))

const general = ["default", "kraft", "ensemble", "transactions", "consumer-groups", "exactly-once", "compaction"]

describe.each(general)("%s", (name) => {
  const plan = createPlan(scenario(name), {})
  const { system } = plan
  const corpus = newFittedTraces(plan)

  test("with the rules of the release, no bug has returned", () => {
    const { build } = newClusterBuilders(plan)
    const returned = corpus.names().filter((one) => {
      const fitted = one.startsWith("bugs/") ? corpus.fitted(one) : undefined
      return fitted && hasRegressed(system, fitted.trace, build(fitted.spec)?.config)
    })
    expect(returned).toEqual([])
  })

  const old = bugs.filter(({ model, choice }) => model === system.name && Object.keys(choice).length > 0)
  test.each(old)("$id is found by its trace when its rules are back", ({ id, choice, config }) => {
    const beside = ruleChoices(system).flatMap(({ id, path }) =>
      partAt(config, path) === undefined ? [] : [[id, String(partAt(config, path))]],
    )
    const rules = { ...Object.fromEntries(beside), ...choice }
    const knownBugs = plan.knownBugs.filter((one) => one.correction.every(({ path }) => !(path.join(".") in rules)))
    const failingBugs = plan.knownBugs.filter((one) => !knownBugs.includes(one))
    const changed = {
      ...plan,
      knownBugs,
      failingBugs,
      config: applyOverrides(system, plan.config, parseOverrides(rules)),
    }
    // An alternative of `vary` would undo this choice, unless it comes from --set.
    const tally =
      "kafka.producer" in choice
        ? replayed(createPlan(scenario(name, `kafka.producer=${choice["kafka.producer"]}`), {}), `bugs/${id}`)
        : replayed(changed, `bugs/${id}`, corpus)
    expect(tally.finding !== null).toBe(!(id in notAllowed))
  })
})

describe("KAFKA-14617", () => {
  const trace = "bugs/KAFKA-14617"
  const rule = "kraft.isrMemberEpochs=ignored"

  test("is reported by a default check, although the fix of a known bug removes it too", () => {
    const { verdict, storedTraces } = search(scenario("kraft", rule))
    expect([verdict, storedTraces?.violated]).toEqual(["violated", trace])
  })

  test.each(["budgets.lostDisks=0", "kafka.brokers=3"])("is skipped with %s", (limit) => {
    const tally = replayed(createPlan(scenario("kraft", rule, limit), {}), trace)
    expect(tally).toMatchObject({ finding: null, traces: { [trace]: "skipped" } })
  })

  test("is skipped if its property is not checked", () => {
    const plan = { ...createPlan(scenario("kraft", rule), {}), propertyNames: ["one-leader-per-epoch"] }
    expect(replayed(plan, trace).traces).toEqual({ [trace]: "skipped" })
  })

  test("fits an alternative of `vary` without `tracesMaySet`", () => {
    expect(replayed({ ...createPlan(scenario("kraft", rule), {}), tracesMaySet: [] }, trace).finding?.trace).toBe(trace)
  })

  test("can be left out of a blind search", () => {
    const plan = createPlan(scenario("kraft"), {})
    const others = newFittedTraces({ ...plan, withoutTraces: [trace] }).names()
    expect([...others, trace].sort()).toEqual(newFittedTraces(plan).names())
  })
})

test("a replaced rule of the brokers is also tried on the traces of ZooKeeper mode", () => {
  const planWith = (rules: object | undefined) =>
    createPlan(readScenario(findScenario("kraft").path, extendSystems(systems, { rules })))
  const unsafe = planWith(rareUnsafeRules["join-no-epoch-start"]?.[1])
  expect(newFittedTraces(unsafe).names()).toContain("bugs/KAFKA-7128")
  expect(replayed(unsafe, "bugs/KAFKA-7128").finding?.violation.property).toBe(
    "in-sync-replicas-hold-acknowledged-records",
  )
  expect(replayed(planWith(joinAtLogEnd), "bugs/KAFKA-7128")).toMatchObject({
    finding: null,
    traces: { "bugs/KAFKA-7128": "replayed" },
  })
})

test("a trace never delays messages that the scenario delivers at once", () => {
  const plan = createPlan(scenario("kraft", "prompt=[control]"), {})
  expect(newFittedTraces(plan).fitted("bugs/KAFKA-14617")?.spec.settings?.prompt).toContain("control")
})

test("a search that is stopped names the traces that it has not tried", () => {
  const { storedTraces } = search(scenario("kraft"), { shouldStop: () => true })
  expect(storedTraces).toMatchObject({ replayed: 0, untried: expect.arrayContaining(["bugs/KAFKA-14617"]) })
})
