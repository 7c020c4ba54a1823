import { writeFileSync } from "node:fs"
import { beforeAll, describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { quorateLive } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { moduleProject } from "../../../test/helpers/user-modules.ts"
import { packageRoot } from "../../support/package-root.ts"

// A module that imports "quorate" gets the bundle.
beforeAll(() => void bundledCommand())

const prompt = ["clients", "control", "fetches", "checkpoints", "elections"]

/** Two brokers with one partition, and only these budgets. */
const twoBrokers = (minInsyncReplicas: number, budgets: object, more: object = {}) => ({
  config: {
    start: "settled",
    prompt,
    kafka: {
      brokers: 2,
      acks: "all",
      consumer: "idle",
      topics: { orders: { replicationFactor: 2, minInsyncReplicas } },
    },
    budgets,
    ...more,
  },
})

const controllers = (count: number, budgets: object) => ({
  config: {
    start: "settled",
    prompt: ["clients", "control", "fetches", "checkpoints"],
    kraft: { grain: "voters", controllers: count, spareControllers: 0 },
    kafka: {
      brokers: 1,
      clients: 0,
      topics: { orders: { replicationFactor: 1, minInsyncReplicas: 1, exists: false } },
    },
    budgets,
  },
})

function checkCommand(written: object, source: string, ...options: string[]): readonly string[] {
  const { scenario, module } = moduleProject(source)
  const defaults = { model: "kraft", about: "A test", otherBudgets: 0, run: { engine: "exhaustive" } }
  writeFileSync(scenario, JSON.stringify({ ...defaults, ...written }))
  return ["check", scenario, "--module", module, ...options]
}

const check = (...parts: Parameters<typeof checkCommand>) =>
  quorateLive(packageRoot, checkCommand(...parts), { width: 1000 }, systems)

const rules = (body: string): string => `export const rules = { ${body} }`

const invariant = (name: string, body: string): string =>
  `import { always, committedMetadata, votesOf } from "quorate"
  export const properties = [always({ name: "${name}", says: "${name}", broken: (state) => ${body} })]`

test("a known bug is no expected failure in a cluster in which the original rules do not fail", async () => {
  const scenario = {
    ...controllers(3, { topicsCreated: 1, controllerCrashes: 1, controllerTailLosses: 1 }),
    knownBugs: "all",
  }
  const alone = rules(
    `kraftCommitQuorum: ({ acks, leader }) => acks.includes(leader), kraftElectionQuorum: ({ votes }) => votes.length === 3`,
  )
  const { code, out } = await check(scenario, alone, "--property", "committed-metadata-stays")
  expect(code).toBe(1)
  expect(out).toContain("With the original rules, these steps do not violate it.")
})

test("a complete search proves nothing if only the changed rules reach a loss", async () => {
  const scenario = {
    ...twoBrokers(2, { records: 1, controlledShutdowns: 1, brokerCrashes: 1, lostTails: 1 }),
    allowedLosses: { lostTails: ["all"] },
    properties: ["acknowledged-records-survive"],
  }
  const lastLeader = rules(
    `electLeader: (input, original) => original(input) ?? input.activeBrokers.find((one) => one === input.lastKnownLeader) ?? null`,
  )
  const { code, out } = await expectTranscript("transcripts/new-loss.txt", checkCommand(scenario, lastLeader))
  expect([code, out]).toEqual([2, expect.stringContaining("nothing is proved")])
})

describe("a property that restates a rule", () => {
  const early = rules(`acknowledge: () => "acknowledge"`)
  const scenario = twoBrokers(1, { records: 1 }, { prompt: ["clients", "control", "checkpoints"] })
  const restated = "in-sync-replicas-hold-acknowledged-records"

  test.each(["1", "2"])("is skipped once that rule has decided against it, with %s threads", async (workers) => {
    const { code, out } = await check(scenario, early, "--json", "--workers", workers)
    expect([code, JSON.parse(out).module.leftOut]).toEqual([0, expect.arrayContaining([restated])])
  })

  test("is checked in every run if it is named", async () => {
    expect(await check(scenario, early, "--property", restated)).toMatchObject({ code: 1 })
  })

  test("is not skipped for a stricter rule", async () => {
    const stricter = rules(
      `acknowledge: (input, original) => (input.offset === 0 && original(input) !== "wait" ? "reject" : original(input))`,
    )
    expect(JSON.parse((await check(scenario, stricter, "--json")).out).module.leftOut).toEqual([])
  })
})

describe("a rule that keeps a replica out of the ISR", () => {
  const observer = rules(`joinIsr: (input, original) => input.follower !== 1 && original(input)`)
  const scenario = twoBrokers(1, { brokerCrashes: 1 })

  test("is shown with both results and its inputs", async () => {
    const { code, out } = await expectTranscript("transcripts/changed-rule.txt", checkCommand(scenario, observer))
    expect([code, out]).toEqual([1, expect.stringContaining("Violated: replicas-catch-up")])
  })

  test.each([
    [{}, ["--property", "except replicas-catch-up"]],
    [{}, ["--property", "all,except cluster-heals", "--engine=random", "--runs=24"]],
    [{ properties: ["all", "except replicas-catch-up"] }, []],
    [{ properties: ["cluster-heals"] }, ["--property", "except replicas-catch-up"]],
  ])("passes with %j and %j", async (keys, options) => {
    const { out } = await check({ ...scenario, ...keys }, observer, "--json", ...options)
    const { violations, properties } = JSON.parse(out)
    expect(violations).toEqual([])
    expect(properties.map(({ name }: { name: string }) => name)).not.toContain("replicas-catch-up")
  })

  test("needs the exact name of the exception", async () => {
    expect((await check(scenario, observer, "--property", "except replica-catch-up")).err).toContain(
      "did you mean replicas-catch-up?",
    )
    expect((await check({ ...scenario, properties: ["all", "except replica-catch-up"] }, observer)).err).toContain(
      "did you mean replicas-catch-up?",
    )
  })
})

test("a ZooKeeper quorum is shown at the step at which it differed", async () => {
  const config = { servers: 2, clients: 1, attachedTo: 2, budgets: { writes: 1, serverCrashes: 1 } }
  const anyServer = rules("zabCommitQuorum: () => true, zabElectionQuorum: () => true")
  const command = checkCommand({ model: "zookeeper", config, properties: ["acknowledged-writes-survive"] }, anyServer)
  const { code, out } = await expectTranscript("transcripts/changed-quorum.txt", command)
  expect([code, out]).toEqual([1, expect.stringContaining("your zabCommitQuorum returned true")])
})

test("a lost record is reported before a stall", async () => {
  const both = rules(
    `joinIsr: () => false, electLeader: (input, original) => original(input) ?? input.activeBrokers[0] ?? null`,
  )
  const scenario = {
    ...twoBrokers(1, { records: 1, controlledShutdowns: 2 }),
    properties: ["replicas-catch-up", "acknowledged-records-survive"],
  }
  const { out } = await check(scenario, both, "--engine=random", "--runs=100")
  expect(out).toContain("Violated: acknowledged-records-survive")
  expect(out).toContain("Another run stalls, and violates replicas-catch-up.")
})

describe("a user's property that a known bug violates", () => {
  const onlyReplicas = invariant(
    "elr-members-are-replicas",
    "committedMetadata(state).partitions.find(({ elr, replicas }) => elr.some((one) => !replicas.includes(one))) ?? null",
  )
  const kafka = { brokers: 2, clients: 0, topics: { orders: { replicationFactor: 1, minInsyncReplicas: 2 } } }
  const scenario = twoBrokers(2, { reassignments: 1 }, { kafka })

  test.each([[[]], [["--engine=random", "--runs=48"]]])("is named below the verdict, with %j", async (options) => {
    const { out } = await check({ ...scenario, knownBugs: "all" }, onlyReplicas, ...options)
    expect(out.split("\n")[1]).toContain(
      "Your property elr-members-are-replicas is violated by the known bug removed-replica",
    )
  })

  test("fails a strict check", async () => {
    expect((await check(scenario, onlyReplicas, "--strict")).code).toBe(1)
  })
})

describe("a user's property that reads votes", () => {
  const noLeader = invariant("no-leader", "votesOf(state).find(({ isLeader }) => isLeader) ?? null")
  const scenario = twoBrokers(1, { brokerCrashes: 1 })

  test("is an error without elections", async () => {
    expect(await check(scenario, noLeader)).toMatchObject({ code: 65, err: expect.stringContaining("Set kraft.grain") })
  })

  test("is checked in the clusters that have elections, and gets no tick before a run has had one", async () => {
    const varied = { ...scenario, run: {}, vary: { size: [{ "kraft.grain": "log" }, { "kraft.grain": "raft" }] } }
    expect((await check(varied, noLeader, "--runs=60")).out).toContain("Violated: no-leader")
    expect(await check(varied, noLeader, "--runs=1")).toMatchObject({
      code: 2,
      out: expect.stringContaining("no run could check no-leader"),
    })
  })
})

test("after a violation, random runs leave the other properties undecided", async () => {
  const { out } = await check(
    twoBrokers(1, { brokerCrashes: 1 }),
    invariant("never", "({})"),
    "--engine=random",
    "--json",
  )
  expect(JSON.parse(out).properties.filter(({ verdict }: { verdict: string }) => verdict === "passed")).toEqual([])
})

test("affected is refused for a fault that has no such exemption", async () => {
  const { code, err } = await check(
    { ...twoBrokers(1, { cuts: 1 }), allowedLosses: { cuts: ["affected"] } },
    invariant("true", "null"),
  )
  expect([code, err]).toEqual([
    65,
    expect.stringContaining("does not define affected for cuts, but only for uncleanElections"),
  ])
})

test.each([
  ["no-split-brain-in-zookeeper", "transcripts/minority-commit-split-brain.txt"],
  ["acknowledged-writes-survive", "transcripts/minority-commit-lost-write.txt"],
] as const)(
  "with a replaced Zab quorum, the headline of %s covers a commit by a minority",
  async (property, transcript) => {
    const config = {
      servers: 2,
      clients: 0,
      zookeeper: { grain: "zab", writeQuorum: "half" },
      budgets: { transactions: 1, serverCrashes: 0 },
    }
    const unanimous = rules("zabElectionQuorum: ({ votes, voters }) => votes.length === voters.length")
    const { code, out } = await expectTranscript(
      transcript,
      checkCommand({ model: "zookeeper", config }, unanimous, "--property", property),
    )
    expect([code, out]).toEqual([1, expect.stringContaining(`Violated: ${property}`)])
  },
)
