import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { createZooKeeperProperties } from "../../properties/zookeeper/index.ts"
import { heal } from "../../src/engine/healing.ts"
import {
  applyStep,
  enabledSteps,
  exhaustive,
  explore,
  initialState,
  type Model,
  type Property,
  type Step,
} from "../../src/engine/index.ts"
import { extendSystem } from "../../src/formats/spec/extension.ts"
import { propertiesByName, type System } from "../../src/formats/spec/system.ts"
import { readTrace } from "../../src/formats/trace/read.ts"
import { blameRules } from "../../src/model/blame-rules.ts"
import type { Rules } from "../../src/model/rules.ts"
import { invariant } from "../../src/support/errors.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { listFiles } from "../helpers/project-files.ts"

const systemNamed = (name: string) => systems.find((one) => one.name === name) as System

/** Each state of a run, with the steps that are enabled in it. */
function describeRun(model: Model<object>, steps: readonly Step[]) {
  let state = initialState(model)
  return steps.map((step) => {
    state = applyStep(model, state, step) as object
    return { state, enabled: enabledSteps(model, state).map(({ action, choice }) => ({ action, choice })) }
  })
}

test("rules that call the original change no run, whichever old behaviour it has", () => {
  const folder = join(packageRoot, "traces/bugs")
  const traces = listFiles("traces/bugs", ".yaml").map((file) => readTrace(join(folder, file), systems))
  let calls = 0
  function passThrough(input: unknown, original: (input: unknown) => unknown): unknown {
    calls += 1
    return original(JSON.parse(JSON.stringify(input)))
  }
  for (const { system, config, model, data } of traces) {
    if (system.replaceableRules === undefined) continue
    const rules = Object.fromEntries(Object.keys(system.replaceableRules).map((name) => [name, passThrough]))
    expect(describeRun(system.model(config, rules), data.steps)).toEqual(describeRun(model, data.steps))
  }
  expect(calls).toBeGreaterThan(100)
})

const oneTopic = (replicationFactor: number) => ({ orders: { replicationFactor, minInsyncReplicas: 1 } })

const twoBrokers = {
  kafka: { brokers: 2, topics: oneTopic(2), acks: ["all"], consumer: "idle" },
  prompt: ["clients", "control", "checkpoints"],
  start: "restarted",
  budgets: { records: 1, brokerCrashes: 1, slowFollowers: 1, preferredElections: 1 },
}

/** Budgets that the configuration does not name are 0. */
function configure(system: System, given: { readonly budgets: object; readonly [key: string]: unknown }): unknown {
  const { budgets } = system.config.parse({}) as { budgets: object }
  const none = Object.fromEntries(Object.keys(budgets).map((name) => [name, 0]))
  return system.config.parse({ ...given, budgets: { ...none, ...given.budgets } })
}

function expectViolation(name: string, given: Parameters<typeof configure>[1], rules: Rules, property: string): void {
  const system = systemNamed(name)
  const config = configure(system, given)
  const all = name === "zookeeper" ? createZooKeeperProperties({ grain: "atomic" }, rules) : system.properties(config)
  const properties = all.filter((one) => one.name === property) as Property<object>[]
  const model = extendSystem(system, { rules }).model(config)
  const { violation } = explore(model, properties, { runs: 3000, extraRuns: 0, depth: 60 })
  expect(violation?.property).toBe(property)
}

describe.each(["kraft", "cluster"])("the brokers of %s", (model) => {
  const config =
    model === "kraft"
      ? twoBrokers
      : { ...twoBrokers, zookeeper: { servers: 1 }, prompt: [...twoBrokers.prompt, "zookeeper"] }

  test.each<Rules>([
    { highWatermark: ({ logEndOffset }) => logEndOffset },
    { acknowledge: () => "acknowledge" },
    { joinIsr: ({ isEligible }) => isEligible },
    { electLeader: (input, original) => original({ ...input, isUncleanAllowed: true }) },
    { truncate: ({ logStartOffset }) => logStartOffset },
  ])("leave an in-sync replica without a record, with an unsafe %o", (rules) => {
    expectViolation(model, config, rules, "in-sync-replicas-hold-acknowledged-records")
  })

  test("leave a partition without a leader after one crash, if leaveIsr does not wait", () => {
    const rules: Rules = { leaveIsr: (input, original) => original({ ...input, isLagTimeExceeded: true }) }
    const system = systemNamed(model)
    const oneCrash = configure(system, { ...config, start: "settled", budgets: { records: 1, brokerCrashes: 1 } })
    const properties = propertiesByName(system, oneCrash).filter(({ name }) => name === "partitions-are-led")
    const search = (given: Rules) => exhaustive(system.model(oneCrash, given), properties)
    expect(search({}).violation).toBeFalsy()
    expect(search(rules).violation?.property).toBe("partitions-are-led")
  })

  test.each<[object, RegExp]>([
    [
      { highWatermark: () => 7 },
      /rule highWatermark: it returned 7, but must return one of 0\. Its input was .*orders-0/,
    ],
    [{ electLeader: () => 9 }, /rule electLeader: it returned 9, but must return one of \d, \d, null\./],
    [{ truncate: () => "0" }, /rule truncate: it returned "0"/],
  ])("reject nonsense from %o", (rules, message) => {
    const system = extendSystem(systemNamed(model), { rules })
    expect(() => system.model(configure(system, config))).toThrow(message)
  })
})

test.each<Rules>([
  { kraftVote: (input, original) => original({ ...input, candidateLastRecord: input.lastRecord }) },
  { kraftElectionQuorum: () => true },
  { kraftCommitQuorum: () => true },
])("the controllers lose metadata with an unsafe %o", (rules) => {
  const config = {
    kraft: { grain: "raft", controllers: 3 },
    kafka: { brokers: 1, clients: 0, topics: oneTopic(1) },
    start: "settled",
    budgets: { controllerCrashes: 2, electionTimeouts: 2, topicsDeleted: 1 },
  }
  expectViolation("kraft", config, rules, "committed-metadata-stays")
})

describe.each(["atomic", "zab", "server"])("an ensemble with grain %s", (grain) => {
  const config = {
    servers: 3,
    clients: grain === "atomic" ? 1 : 0,
    zookeeper: { grain },
    budgets: { transactions: 1, writes: grain === "atomic" ? 1 : 0, serverCrashes: 3 },
  }

  test.each<Rules>([{ zabElectionQuorum: () => true }, { zabCommitQuorum: () => true }])(
    "loses a write with an unsafe %o",
    (rules) => {
      expectViolation("zookeeper", config, rules, "acknowledged-writes-survive")
    },
  )

  test("lets a server rejoin a leader that has only a commit quorum", () => {
    const system = systemNamed("zookeeper")
    const rules: Rules = { zabElectionQuorum: ({ votes, voters }) => votes.length === voters.length }
    const budgets = { serverCrashes: 1, memberChanges: grain === "atomic" ? 1 : 0 }
    const model = extendSystem(system, { rules }).model(configure(system, { ...config, budgets }))
    const crashed = applyStep(model, initialState(model), { action: "CrashServer", choice: { server: 1 } })
    expect(heal(model, crashed as object, 500).state).toMatchObject({
      servers: { 1: { role: "following", currentEpoch: 1 } },
    })
  })

  test("elects nobody if the votes have no order", () => {
    const rules: Rules = { zabVote: () => grain !== "server" }
    expectViolation("zookeeper", { ...config, budgets: { serverCrashes: 1 } }, rules, "trees-converge")
  })
})

test.each([
  ["kraft", { kraft: { grain: "voters" } }],
  ["cluster", { zookeeper: { grain: "server" } }],
  ["zookeeper", { zookeeper: { grain: "server" } }],
])("%s has all properties that its rules leave out", (name, config) => {
  const system = systemNamed(name)
  const known = propertiesByName(system, system.config.parse(config)).map((one) => one.name)
  const restated = Object.values(system.replaceableRules ?? {}).flatMap(({ restatedBy }) => restatedBy)
  expect(restated.filter((one) => !known.includes(one))).toEqual([])
})

test("an assertion that fails in a model names the user's rules", () => {
  const plain = systemNamed("zookeeper").model(systemNamed("zookeeper").config.parse({}))
  const actions = plain.actions.map((one) => ({ ...one, guard: () => invariant(false, "no leader") as never }))
  const model = blameRules({ ...plain, actions }, { zabVote: () => true })
  expect(() => enabledSteps(model, initialState(model))).toThrow(/with your rules \(zabVote\), .* \(no leader\)/)
})
