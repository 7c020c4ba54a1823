import { describe, expect, test } from "vitest"
import { parse } from "yaml"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

const folder = toyRoot()
const run = (...words: readonly string[]) => quorate(packageRoot, [...words], { width: 1_000 }, undefined, systems)

/** In Kafka 2.0, any reassignment hits KAFKA-9212, which the latest release does not have. */
function check(
  {
    kafka,
    budgets,
    start = "settled",
    prompt = ["clients", "zookeeper", "control", "fetches", "checkpoints"],
    ...keys
  }: { kafka?: object; budgets?: object; [key: string]: unknown },
  ...words: string[]
) {
  const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  const config = {
    zookeeper: { servers: 1 },
    kafka: { profile: "2.0", brokers: 2, clients: 0, "auto.leader.rebalance.enable": false, topics, ...kafka },
    start,
    prompt,
    budgets: { reassignments: 1, ...budgets },
  }
  const properties = ["bootstrap-answers-agree", "isr-within-replicas"]
  const scenario = { model: "cluster", about: "x", otherBudgets: 0, config, properties, run: { runs: 40 }, ...keys }
  return run("check", fileIn(folder, "old.json", JSON.stringify(scenario)), ...words)
}

const reportOf = (keys: Parameters<typeof check>[0], ...words: string[]) =>
  JSON.parse(check(keys, ...words, "--json").out)
const engines = [[[]], [["--strategy", "swarm"]], [["--engine", "exhaustive"]]]

test.each([...engines, [["--shard", "1/2"]]])(
  "a bug that a later release fixes fails, and its line accepts it: %j",
  (words) => {
    const { verdict, violations } = reportOf({}, ...words)
    expect([verdict, violations]).toMatchObject([
      "violated",
      [{ cause: { id: "KAFKA-9212" }, fix: expect.stringMatching(/^Upgrade to Kafka 2\./) }],
    ])
    expect(check(parse(violations[0].accept), ...words).code).toBe(0)
  },
)

test("a strict check names the bug, and offers no line that it would ignore", () => {
  const { violations } = reportOf({ knownBugs: ["KAFKA-9212"] }, "--strict")
  expect(violations).toMatchObject([{ cause: { id: "KAFKA-9212" } }])
  expect(violations[0].accept).toBeUndefined()
})

test("a loss that the configuration causes comes before that bug", () => {
  const risky = {
    kafka: { clients: 1, acks: "all", uncleanElection: "on" },
    budgets: { records: 1, brokerCrashes: 2 },
    properties: ["bootstrap-answers-agree", "acknowledged-records-survive"],
    run: { runs: 2_000 },
  }
  expect(reportOf(risky).violations.slice(0, 2)).toMatchObject([
    { property: "acknowledged-records-survive", cause: { loss: "automaticUncleanElections" } },
    { cause: { id: "KAFKA-9212" } },
  ])
})

test.each([[[]], [["--engine", "exhaustive"]]])("`release` accepts the bug, and `all` does not: %j", (words) => {
  expect(reportOf({ knownBugs: "release" }, ...words).tolerated).toMatchObject([{ because: "accepted" }])
  expect(check({ knownBugs: "all" }, ...words).code).toBe(1)
})

test("an old rule that the release does not have is no known bug of it", () => {
  const { violations } = reportOf({ knownBugs: "release", kafka: { profile: "3.6", reassignmentEpoch: "forgotten" } })
  expect(violations).toMatchObject([{ cause: { kind: "within-guarantee" } }])
})

test("--kafka selects the release", () => {
  expect(reportOf({}, "--kafka", "3.9.1")).toMatchObject({ verdict: "passed", profile: "kafka-3.9.1" })
})

/** KIP-101 first takes a record from a follower, which no client sees. Two crashes then make that follower the leader. */
describe("a bug that first violates an internal property", () => {
  const truncating = (budgets: object) => ({
    kafka: {
      profile: "0.10.2",
      clients: 1,
      consumer: "idle",
      acks: "all",
      uncleanElection: "off",
      brokers: 3,
      topics: { orders: { replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0 } },
    },
    start: "restarted",
    prompt: ["clients", "zookeeper", "control", "checkpoints"],
    budgets: { reassignments: 0, records: 1, preferredElections: 1, ...budgets },
    properties: [
      "cluster-heals",
      "partitions-come-back",
      "clients-recover",
      "partitions-are-led",
      "writes-go-on",
      "reads-go-on",
    ].map((name) => `except ${name}`),
    run: { runs: 12 },
  })

  test("fails once it can lose a record", () => {
    const { violations } = reportOf(truncating({ brokerCrashes: 2 }))
    expect(violations[0]).toMatchObject({ property: "acknowledged-records-survive", cause: { id: "KIP-101" } })
  })

  test("passes if it cannot, unless the user names that property", () => {
    const exhaustive = ["--engine", "exhaustive"]
    expect(reportOf(truncating({}), ...exhaustive)).toMatchObject({
      verdict: "holds",
      tolerated: [{ cause: { id: "KIP-101" }, because: "internal" }],
    })
    const named = ["--property", "in-sync-replicas-hold-acknowledged-records"]
    expect(reportOf(truncating({}), ...exhaustive, ...named).verdict).toBe("violated")
  })
})
