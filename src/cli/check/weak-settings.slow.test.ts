import { readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { parse } from "yaml"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { readScenario, search } from "../../index.ts"
import { packageRoot } from "../../support/package-root.ts"
import { partAt } from "../../support/validate.ts"

const folder = toyRoot()
const run = (...words: readonly string[]) => quorate(packageRoot, [...words], { width: 1_000 }, undefined, systems)

interface Keys {
  readonly kafka?: object
  readonly budgets?: object
  readonly [key: string]: unknown
}

/** Two brokers with safe settings, in which only the messages between replicas take time. */
function save({ kafka, budgets, prompt = [], ...keys }: Keys): string {
  const safe = { "default.replication.factor": 2, "min.insync.replicas": 2, acks: "all", producer: "givesUp" }
  const config = {
    zookeeper: { servers: 1 },
    kafka: {
      brokers: 2,
      consumer: "idle",
      produceRequests: 1,
      "auto.leader.rebalance.enable": false,
      ...safe,
      ...kafka,
    },
    start: "settled",
    inFlight: "dropped",
    prompt: ["clients", "zookeeper", "control", "checkpoints", prompt].flat(),
    budgets: { records: 1, brokerCrashes: 1, ...budgets },
  }
  const properties = ["acknowledged-records-survive"]
  const scenario = { model: "cluster", about: "Two brokers", otherBudgets: 0, config, properties, ...keys }
  return fileIn(folder, "weak.json", JSON.stringify(scenario))
}

const check = (keys: Keys, ...words: readonly string[]) => JSON.parse(run("check", save(keys), "--json", ...words).out)
const exhaustive = ["--engine", "exhaustive"]
const lostDisk = { lostDisks: 1 }

describe.each([[exhaustive], [["--runs", "150"]], [["--strategy", "events", "--runs", "150"]]])("%j", (words) => {
  test.each<[string, Keys]>([
    ["weakAcks", { kafka: { acks: ["all", "1"] } }],
    ["minIsrOne", { kafka: { "min.insync.replicas": 1 }, budgets: lostDisk }],
    ["singleReplica", { kafka: { "default.replication.factor": 1, "min.insync.replicas": 1 }, budgets: lostDisk }],
    [
      "automaticUncleanElections",
      { kafka: { "min.insync.replicas": 1, "unclean.leader.election.enable": true }, budgets: { brokerCrashes: 2 } },
    ],
    [
      "retriesWithoutIdempotence",
      {
        kafka: { producer: "retries", "min.insync.replicas": 1 },
        properties: ["acknowledged-records-survive", "idempotent-records-appear-once"],
      },
    ],
  ])("%s fails with a trace that replays, and its line accepts it", (loss, keys) => {
    const { violations } = check(keys, ...words, "--trace-dir", join(folder, loss))
    expect(violations).toMatchObject([{ cause: { kind: "weak-setting", loss }, fix: expect.stringMatching(/^Use /) }])
    expect(run("replay", violations[0].traceFile).code).toBe(1)
    expect(check({ ...keys, ...parse(violations[0].accept) }, ...words)).toMatchObject({ violations: [], doubts: [] })
  })
})

describe("one random run is enough", () => {
  const three = { brokers: 3, "default.replication.factor": 3 }
  const minIsrOne = { kafka: { ...three, "min.insync.replicas": 1 } }
  const lossOf = ({ violations }: { violations: readonly { cause: object }[] }): unknown =>
    partAt(violations[0]?.cause, ["loss"])

  test.each<[string, Keys]>([
    ["weakAcks", { kafka: { acks: ["all", "1"] } }],
    ["singleReplica", { kafka: { "default.replication.factor": 1, "min.insync.replicas": 1 }, budgets: lostDisk }],
    ["minIsrOne", { ...minIsrOne, budgets: { ...lostDisk, controlledShutdowns: 2 } }],
    ["minIsrOne", { ...minIsrOne, budgets: { ...lostDisk, brokerCrashes: 3 } }],
    [
      "minIsrOne",
      {
        kafka: three,
        vary: { minimum: [{}, { "kafka.min.insync.replicas": 1 }] },
        budgets: { ...lostDisk, brokerCrashes: 3 },
      },
    ],
    ["minIsrOne", { ...minIsrOne, budgets: { ...lostDisk, slowFollowers: 2 } }],
    [
      "automaticUncleanElections",
      { kafka: { ...three, "unclean.leader.election.enable": true }, budgets: { brokerCrashes: 3 } },
    ],
  ])("for %s, in the command and the library", (loss, keys) => {
    const checked = check(keys, "--runs", "1", "--trace-dir", join(folder, "short"))
    expect(lossOf(checked)).toBe(loss)
    expect(run("replay", checked.violations[0].traceFile).code).toBe(1)
    expect(lossOf(search(readScenario(save(keys), systems), { runs: 1 }))).toBe(loss)
    expect(check({ ...keys, ...parse(checked.violations[0].accept) }, "--runs", "1").violations).toEqual([])
  })

  test("but not beyond the budgets", () => {
    expect(check({ ...minIsrOne, budgets: lostDisk }, "--runs", "1").violations).toEqual([])
  })

  test("for merge", () => {
    const file = save({ ...minIsrOne, budgets: { ...lostDisk, brokerCrashes: 3 } })
    const shard = fileIn(folder, "shard.json", run("check", file, "--runs", "1", "--shard", "1/1", "--json").out)
    expect(lossOf(JSON.parse(run("merge", shard, "--json").out))).toBe("minIsrOne")
  })

  test.each([
    ["minIsrOne", { "min.insync.replicas": 1 }],
    ["automaticUncleanElections", { "unclean.leader.election.enable": true }],
    ["retriesWithoutIdempotence", { "enable.idempotence": false }],
  ])("for %s in a setup", (loss, kafka) => {
    expect(lossOf(search({ extends: "recommended", config: { kafka } }, { runs: 1 }))).toBe(loss)
  })
})

test("the report names the setting, and --junit has the failure", async () => {
  const junit = join(folder, "junit.xml")
  const command = ["check", save({ kafka: { acks: "1" } }), ...exhaustive, "--junit", junit]
  expect(await expectTranscript("transcripts/weak-setting.txt", command)).toMatchObject({ code: 1 })
  expect(readFileSync(junit, "utf8")).toMatch(/<failure message="records-survive-with-acks-1 is violated/)
})

test("a proof names the losses that it accepts", () => {
  const weak = { kafka: { "min.insync.replicas": 1 }, budgets: lostDisk, allowedLosses: { minIsrOne: ["affected"] } }
  expect(run("check", save(weak), ...exhaustive).out).toContain(
    "Held: acknowledged records survive, apart from the losses that you accept: minIsrOne",
  )
})

test("a weak setting fails nothing if the budgets allow no loss, or the user asks about something else", () => {
  expect(check({ kafka: { "min.insync.replicas": 1 } }, ...exhaustive).verdict).toBe("holds")
  expect(check({ kafka: { acks: "1" }, properties: ["epochs-never-fall"] }, ...exhaustive).verdict).toBe("holds")
})

test.each<[string, Keys]>([
  ["lostDisks", { budgets: lostDisk }],
  [
    "uncleanElections",
    {
      kafka: { brokers: 3, "default.replication.factor": 3 },
      prompt: "fetches",
      budgets: { brokerCrashes: 3, uncleanElections: 1 },
    },
  ],
])("with safe settings, %s pass with their bound, unless the check is to fail on them", (loss, keys) => {
  const { code, out } = run("check", save(keys), "--runs", "100")
  expect([code, out]).toEqual([0, expect.stringMatching(/beyond Kafka's guarantee: |The limits of the guarantee: /)])
  for (const { violations } of [
    check(keys, ...exhaustive, "--strict"),
    check({ ...keys, failOn: [loss] }, ...exhaustive),
  ])
    expect(violations).toMatchObject([{ cause: { kind: "beyond-guarantee", loss } }])
})

test("an omitted replication factor is undecided only if it changes the verdict", () => {
  const omitted = { "default.replication.factor": undefined }
  const { code, out } = run("check", save({ kafka: omitted, budgets: lostDisk }), ...exhaustive)
  expect([code, out]).toEqual([2, expect.stringContaining("the result depends on default.replication.factor")])
  expect(out).not.toContain("✗")
  const weak = { kafka: { ...omitted, "min.insync.replicas": 1 }, budgets: lostDisk }
  expect(check(weak, ...exhaustive).verdict).toBe("violated")
})

test("a named property without its precondition cannot pass, but its violation is true", () => {
  const { verdict, doubts } = check({}, ...exhaustive, "--property", "leaders-know-min-insync-replicas")
  expect([verdict, doubts]).toEqual([
    "undecided",
    expect.arrayContaining([expect.objectContaining({ kind: "unmetPrecondition" })]),
  ])
  expect(check({}, ...exhaustive, "--property", "writes-go-on").verdict).toBe("violated")
})

test("a search that checks nothing does not pass", () => {
  expect(check({}, ...exhaustive, "--property", "none")).toMatchObject({ verdict: "undecided" })
})
