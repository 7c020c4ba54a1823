import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { exitCodes } from "../../src/cli/exit.ts"
import { type SurviveReport, survive } from "../../src/commands/survive/survive.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import {
  combined,
  compose,
  described,
  kraftNodes,
  service,
  threeReplicas,
  withEnsemble,
} from "../../test/helpers/survive/operator-files.ts"
import { survive as run } from "../../test/helpers/survive/survive-command.ts"
import { quorate, toyRoot } from "../../test/helpers/toy-io.ts"

type Variables = Readonly<Record<string, string | number>>

const separate = ["broker", "broker", "broker", "controller", "controller", "controller"]
const three = [combined, combined, combined]
const nodes = (roles: readonly string[], more: Variables = {}, release = "4.4.0") =>
  kraftNodes(roles, () => ({ ...threeReplicas, ...more }), release)
const minIsrOne = { KAFKA_MIN_INSYNC_REPLICAS: 1 }
const unclean = { KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true" }
const old = (image: string): string =>
  compose(withEnsemble(3, { ...threeReplicas, KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "false" }, image))
const inMemory = (services: Readonly<Record<string, object>>): object =>
  Object.fromEntries(Object.entries(services).map(([name, one]) => [name, { ...one, tmpfs: "/tmp" }]))
const lastOf = (services: object, count: number) => Object.fromEntries(Object.entries(services).slice(-count))
const create = "kafka-topics.sh --bootstrap-server n1:9092 --create --topic orders --replication-factor 1"

const inputs = {
  safe: compose(nodes(three)),
  "safe, without eligible leader replicas": compose(nodes(three, {}, "3.9.1")),
  "safe, with ZooKeeper": compose(withEnsemble(3, threeReplicas, "confluentinc/cp-kafka:7.9.2")),
  "one controller": compose(nodes(separate.slice(0, 4))),
  "Kafka 3.6.2": compose(nodes(three, {}, "3.6.2")),
  "minimum 1": compose(nodes(separate, minIsrOne)),
  "minimum 1 on combined nodes": compose(nodes(three, minIsrOne)),
  "minimum 1 of five replicas": compose(
    nodes([...separate, "broker", "broker"], { ...minIsrOne, KAFKA_DEFAULT_REPLICATION_FACTOR: 5 }),
  ),
  "unclean elections": compose(nodes(three, unclean)),
  "unclean elections with ZooKeeper": compose(withEnsemble(3, { ...threeReplicas, ...unclean })),
  "ephemeral storage": compose({ ...nodes(separate), ...inMemory(kraftNodes(separate, () => threeReplicas, "4.4.0")) }),
  "ephemeral controllers": compose({ ...nodes(separate), ...inMemory(lastOf(nodes(separate), 3)) }),
  "one ephemeral controller": compose({ ...nodes(separate), ...inMemory(lastOf(nodes(separate), 1)) }),
  "a weak topic of a setup container": compose({
    ...nodes(three),
    setup: service("apache/kafka:4.4.0", {}, { command: create }),
  }),
  "one weak broker": compose(kraftNodes(separate, (id) => ({ ...threeReplicas, ...(id === 2 && minIsrOne) }), "3.9.1")),
  "an unknown minimum": compose(nodes(three, { KAFKA_MIN_INSYNC_REPLICAS: "$MINIMUM" })),
  "a listing without the offsets": described("orders", "min.insync.replicas=2", "1,2,3"),
  "Kafka 0.10.2": old("wurstmeister/kafka:0.10.2.1"),
}

const causesOf = ({ violations }: SurviveReport): readonly string[] =>
  violations.map(({ cause }) => ("loss" in cause ? cause.loss : "id" in cause ? cause.id : "outage"))

const worstMark = (text: string): number => (text.includes("✗") ? 1 : /^\? /m.test(text) ? 2 : 0)

test.each<[keyof typeof inputs, string | undefined, SurviveReport["verdict"], readonly string[]]>([
  ["safe", undefined, "passed", []],
  ["safe", "a disk", "passed", []],
  ["one controller", undefined, "violated", ["outage"]],
  ["one controller", "a controller", "violated", ["outage"]],
  ["one controller", "any broker", "passed", []],
  ["safe", "3 disks", "violated", ["lostDisks", "outage"]],
  ["safe, without eligible leader replicas", undefined, "passed", []],
  ["safe, with ZooKeeper", undefined, "passed", []],
  ["minimum 1", undefined, "violated", ["minIsrOne"]],
  ["minimum 1", "a disk", "violated", ["minIsrOne"]],
  ["minimum 1", "3 disks", "violated", ["lostDisks", "outage"]],
  ["minimum 1", "any broker", "passed", []],
  ["minimum 1 on combined nodes", undefined, "violated", ["minIsrOne"]],
  ["minimum 1 of five replicas", undefined, "violated", ["minIsrOne"]],
  ["unclean elections", undefined, "violated", ["automaticUncleanElections"]],
  ["unclean elections with ZooKeeper", undefined, "violated", ["automaticUncleanElections"]],
  ["ephemeral storage", undefined, "violated", ["ephemeralStorage"]],
  ["ephemeral controllers", undefined, "violated", ["ephemeralStorage"]],
  ["one ephemeral controller", undefined, "violated", ["ephemeralStorage"]],
  ["a weak topic of a setup container", undefined, "violated", ["outage", "singleReplica"]],
  ["a weak topic of a setup container", "any broker", "violated", ["outage"]],
  ["one weak broker", undefined, "undecided", []],
  ["one weak broker", "a disk", "undecided", []],
  ["an unknown minimum", undefined, "undecided", []],
  ["an unknown minimum", "a disk", "undecided", []],
  ["a listing without the offsets", undefined, "undecided", []],
  ["Kafka 3.6.2", undefined, "violated", ["KAFKA-15221"]],
  ["Kafka 0.10.2", undefined, "violated", ["weakAcks", "KAFKA-7128", "KAFKA-7164", "KIP-101"]],
])("%s, requiring %s, is %s because of %j, and the worst mark is the exit code", (name, requires, verdict, causes) => {
  const words = requires === undefined ? [] : ["--require", requires]
  const json = run(inputs[name], ...words, "--json")
  const report: SurviveReport = JSON.parse(json.out)
  expect([report.verdict, causesOf(report)]).toEqual([verdict, causes])
  const { code, out } = run(inputs[name], ...words, "--all")
  expect([json.code, code, worstMark(out)]).toEqual(Array(3).fill(exitCodes[verdict]))
  expect(out.split(":")[0]).toContain(verdict)
})

test.each<[keyof typeof inputs, ...string[]]>([
  ["minimum 1"],
  ["minimum 1", "--require", "a disk"],
  ["unclean elections"],
  ["ephemeral storage"],
  ["Kafka 0.10.2"],
])("with %s, each printed line accepts its own violation", (name, ...words) => {
  const flags = [...run(inputs[name], ...words).out.matchAll(/To accept it, add: (.*)/g)].map(([, line = ""]) =>
    line.split(" "),
  )
  const { code, out } = run(inputs[name], ...words, ...flags.flat())
  expect([code, worstMark(out)]).toEqual([0, 0])
  expect(run(inputs[name], ...words, ...flags.slice(1).flat(), "--accept", "singleReplica").code).toBe(1)
})

test("the library accepts by the keys of a scenario, and rejects other names", () => {
  const given = { texts: { input: inputs["Kafka 0.10.2"] }, events: 1 }
  const { violations } = survive(given)
  expect(violations.at(-1)).toMatchObject({ fix: "Upgrade to Kafka 0.11.0", accept: 'knownBugs: ["KIP-101"]' })
  expect(survive({ ...given, allowedLosses: { weakAcks: ["affected"] }, knownBugs: "release" }).verdict).toBe("passed")
  expect(() => survive({ allowedLosses: { minIsr: ["affected"] } })).toThrow("minIsrOne")
  expect(() => survive({ knownBugs: ["KIP-1"] })).toThrow("KIP-1")
  expect(run(inputs.safe, "--accept", "minIsrone")).toMatchObject({
    code: 64,
    err: expect.stringContaining("minIsrOne"),
  })
})

test("the verdict is that of the worst cluster", () => {
  const weak = withEnsemble(3, { KAFKA_DEFAULT_REPLICATION_FACTOR: 3 })
  const report = survive({ texts: { input: compose({ ...nodes(three), ...weak }) }, events: 1 })
  expect(report).toMatchObject({ name: "n1", verdict: "violated", violations: [{ cluster: "b1" }] })
})

test("JUnit has the same verdict", () => {
  const file = join(toyRoot(), "survive.xml")
  run(inputs["minimum 1"], "--junit", file)
  expect(readFileSync(file, "utf8")).toMatch(/name="survives any broker".*<failure.*--accept minIsrOne/s)
})

test.each(["0.10.2", "2.2", "2.8.2", "3.7.1", "4.4"])("Kafka %s gets only the bugs that `bugs` lists", (kafka) => {
  const { releaseDefects } = survive({ kafka, ...(kafka > "3" && { controllers: 3 }), events: 1 })
  const { out } = quorate(packageRoot, ["bugs", "--kafka", kafka, "--json"])
  expect(releaseDefects?.defects.length).toBeGreaterThan(0)
  for (const { id } of releaseDefects?.defects ?? []) expect(out).toMatch(new RegExp(`"(id|name)": "${id}"`))
})
