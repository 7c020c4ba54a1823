import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

const folder = toyRoot()
const run = (...words: readonly string[]) => quorate(packageRoot, [...words], { width: 1_000 }, undefined, systems)

/** In Kafka 2.0, any reassignment hits KAFKA-9212, which the latest release does not have. */
function check(
  { kafka, budgets, ...keys }: { kafka?: object; budgets?: object; [key: string]: unknown },
  ...words: string[]
) {
  const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  const config = {
    zookeeper: { servers: 1 },
    kafka: { profile: "2.0", brokers: 2, clients: 0, topics, ...kafka },
    start: "settled",
    prompt: ["clients", "zookeeper", "control", "fetches", "checkpoints"],
    budgets: { reassignments: 1, ...budgets },
  }
  const properties = ["bootstrap-answers-agree", "isr-within-replicas"]
  const scenario = { model: "cluster", about: "x", otherBudgets: 0, config, properties, run: { runs: 40 }, ...keys }
  return run("check", fileIn(folder, "old.json", JSON.stringify(scenario)), ...words)
}

test.each([[[]], [["--strategy", "swarm"]], [["--property", "bootstrap-answers-agree"]]])(
  "random runs go on past a bug of an older release, which still fails the check: %j",
  (words) => {
    const { code, out } = check({}, ...words)
    expect([code, out]).toEqual([1, expect.stringContaining("Known bug: KAFKA-9212.")])
    expect(out).toMatch(/found no other violation in \d+ runs\. .* set `knownDefects: release` in the scenario/)
  },
)

test("a loss that the configuration causes takes the place of that bug", () => {
  const risky = {
    kafka: { clients: 1, acks: "all", uncleanElection: "on" },
    budgets: { records: 1, brokerCrashes: 2 },
    properties: ["bootstrap-answers-agree", "acknowledged-records-survive"],
    run: { runs: 2_000 },
  }
  const { code, out } = check(risky, "--json")
  const { violation, knownDefects } = JSON.parse(out)
  expect([code, violation.property, knownDefects[0]?.id]).toEqual([1, "acknowledged-records-survive", "KAFKA-9212"])
})

test.each([[["--engine", "exhaustive"]], [["--strict"]], [["--shard", "1/2"]]])(
  "a search that cannot go on prints a command that skips the bug: %j",
  (words) => {
    const { code, out } = check({}, ...words)
    expect([code, out]).toEqual([1, expect.stringContaining("The search ended at KAFKA-9212.")])
    const command = /^Skip it: +quorate (.*)$/m.exec(out)?.[1] ?? ""
    expect(run(...command.split(" ")).code).toBe(0)
  },
)

test.each([[[]], [["--engine", "exhaustive"]]])("`release` lists the bug, and `all` does not: %j", (words) => {
  const { code, out } = check({ knownDefects: "release" }, "--json", ...words)
  expect([code, JSON.parse(out).knownDefects]).toMatchObject([0, [{ id: "KAFKA-9212" }]])
  expect(check({ knownDefects: "all" }, ...words).code).toBe(1)
})

test("an old rule that the release does not have is no known bug of it", () => {
  const { code, out } = check({ knownDefects: "release", kafka: { profile: "3.6", reassignmentEpoch: "forgotten" } })
  expect([code, out]).toEqual([1, expect.not.stringContaining("went on")])
})
