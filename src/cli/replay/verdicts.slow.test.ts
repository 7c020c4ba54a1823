// One incident gets one verdict from `replay`, `check` and `assertTraces`, and the line that a failure prints accepts it.

import { readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { assertTraces } from "../../index.ts"
import { packageRoot } from "../../support/package-root.ts"

const root = toyRoot()
const save = (text: string) => fileIn(root, "incident.yaml", text)
const run = (...words: readonly string[]) => quorate(packageRoot, words, { width: 400 }, undefined, systems)
const reportOf = (text: string, ...words: readonly string[]) =>
  JSON.parse(run("replay", save(text), "--json", ...words).out)

const incident = (model: string, kafka: string, events: string) =>
  `model: ${model}\nconfig:\n  kafka: { ${kafka} }\nevents: ${events}\n`
const three = "default.replication.factor: 3"
const safe = `${three}, min.insync.replicas: 2`
const aloneWrite = "[stop 2, stop 3, write, lose-disk 1, restart 2, restart 3]"

describe.each([
  ["minIsrOne", incident("kraft", three, aloneWrite)],
  ["singleReplica", incident("kraft", "default.replication.factor: 1", "[write, lose-disk 1]")],
  ["weakAcks", incident("cluster", `profile: 2.8.2, ${safe}`, "[[write, crash 1]]")],
  ["weakAcks", incident("kraft", safe, "[crash 1, restart 1, [write acks=1, crash 1]]")],
  [
    "retriesWithoutIdempotence",
    incident("cluster", `profile: 2.8.2, ${safe}, acks: all`, "[write until 3rd handle-fetch, crash 1, read]"),
  ],
  ["lostDisks", incident("kraft", safe, "[write, [lose-disk 1, lose-disk 2, lose-disk 3]]")],
  ["brokersRemoved", incident("kraft", safe, "[write, remove-broker 1, remove-broker 2, remove-broker 3]")],
  ["uncleanElections", incident("kraft", safe, "[crash 3, write, crash 2, crash 1, restart 3, elect-unclean]")],
  [
    "removed-replica",
    incident(
      "kraft",
      "profile: 4.4.0, min.insync.replicas: 2, topics: { orders: { replicas: [[1, 2]] } }",
      "[write, stop 2, reassign orders-0 3 2, [crash 3, reassign orders-0 1 2], restart 2, restart 3]",
    ),
  ],
  [
    "serverDiskLosses",
    "model: zookeeper\nleader: 1\nevents: [crash 3, write, [crash 1, crash 2], lose-disk 2, restart 3]\n",
  ],
  // Without a replication factor, each of its values loses the record for a reason of its own.
  ["singleReplica", incident("kraft", "", "[write, [lose-disk 1, lose-disk 2, lose-disk 3]]")],
])("the harm of %s: %s", (name, text) => {
  const check = (file: string) => run("check", file, "--runs", "1")

  test("fails everywhere, and passes everywhere with the printed line", () => {
    const failed = [run("replay", save(text)), check(save(text))]
    const lines = failed.map(({ out }) => /To accept it, add: (.*)/.exec(out)?.[1])
    expect([failed.map(({ code }) => code), lines[1]]).toEqual([[1, 1], lines[0]])
    expect(lines[0]).toContain(name)
    expect(() => assertTraces(save(text))).toThrow(lines[0])

    const file = save(`${text}${lines[0]}\n`)
    for (const { code, out } of [run("replay", file), check(file)])
      expect([code, out.includes("✗"), out]).toEqual([0, false, expect.stringContaining("Accepted: ")])
    expect(assertTraces(file)).toEqual([file])
  })
})

test("a name accepts no other harm, and neither does a list of properties", () => {
  for (const losses of ["{ weakAcks: [affected] }", "{ lostDisks: [replicas-agree] }"])
    expect(reportOf(`${incident("kraft", three, aloneWrite)}allowedLosses: ${losses}`).verdict).toBe("violated")
})

test.each([
  ["[write, remove-broker 1, remove-broker 2, remove-broker 3]", "Each broker that has it was removed", "waits for"],
  ["[[write acks=1, crash 1], write, delete-records]", "Lost by step", "went missing"],
  [
    "[[write acks=1 until 1st handle-produce, partition-network 1 clients], heal, read]",
    "Use acks=all",
    "enable.idempotence",
  ],
  [
    `[set-min-isr orders 1, ${aloneWrite.slice(1)}`,
    "With min.insync.replicas=2, these events lose nothing",
    "still lose",
  ],
  ["[[write acks=1, lose-disk 1, lose-disk 2, lose-disk 3]]", "need more than one change", "still lose"],
])("the failure of %s is one account", (events, says, contradiction) => {
  const { code, out } = run("replay", save(incident("kraft", safe, events)))
  expect([code, out]).toEqual([1, expect.stringContaining(says)])
  expect(out).not.toContain(contradiction)
})

test("an unclean election is not the cause of a loss that it only reveals", () => {
  const kafka = "profile: 0.10.2, acks: all, default.replication.factor: 1"
  const { violations } = reportOf(incident("cluster", kafka, "[write, lose-disk 1]"))
  expect(violations).toMatchObject([{ records: ["r1"], cause: { loss: "singleReplica" } }])
})

test("a loss fails a file that names another property", () => {
  const { verdict, violations } = reportOf(`${incident("kraft", three, aloneWrite)}property: one-leader-per-epoch`)
  expect([verdict, violations]).toMatchObject(["violated", [{ records: ["r1"], cause: { loss: "minIsrOne" } }]])
})

test.each(["[write, delete-records]", "[write, delete-topic orders]", "[create-topic audit, write audit, read audit]"])(
  "%s harms no record",
  (events) => {
    expect(reportOf(incident("kraft", safe, events))).toMatchObject({ verdict: "passed", tolerated: [] })
  },
)

describe("an omitted replication factor", () => {
  const text = incident("kraft", "", "[write, lose-disk 1]")

  test("is undecided if its values differ, with the result of each", () => {
    for (const { code, out } of [run("replay", save(text)), run("check", save(text), "--runs", "1")])
      expect([code, out.includes("✗"), out]).toEqual([
        2,
        false,
        expect.stringMatching(/with 1, Kafka's default, r1 is lost; with 3, it passes/),
      ])
    const cause = expect.objectContaining({
      verdict: "undecided",
      doubts: [expect.objectContaining({ kind: "guess" })],
    })
    expect(() => assertTraces(save(text))).toThrow(expect.objectContaining({ cause }))
  })

  test.each([
    [1, "violated"],
    [3, "passed"],
  ])("is decided by --set to %i", (factor, verdict) => {
    expect(reportOf(text, "--set", `kafka.default.replication.factor=${factor}`).verdict).toBe(verdict)
  })

  test("skips the value under which an event is impossible", () => {
    const { verdict, notes } = reportOf(incident("kraft", "", "[write, move orders 2, lose-disk 1]"))
    expect([verdict, notes[0]]).toEqual(["passed", expect.stringContaining("This is the result with 3")])
  })
})

test("the name of a topic changes nothing", () => {
  const [payments, ...others] = ["payments", "refunds", "orders"].map((topic) => {
    const events = `[create-topic ${topic}, stop 1, write ${topic}, lose-disk 2, restart 1, write]`
    return run("replay", save(incident("kraft", three, events)), "--json").out.replaceAll(topic, "TOPIC")
  })
  expect(others.map((out) => JSON.parse(out))).toEqual([payments, payments].map((out) => JSON.parse(`${out}`)))
})

test("a write to a missing topic creates it, unless the cluster forbids that", () => {
  const events = "[delete-topic orders, write]"
  const failedWith = (kafka: string) => reportOf(incident("kraft", kafka, events)).ending.unacknowledged
  expect([failedWith(safe), failedWith(`${safe}, auto.create.topics.enable: false`)]).toEqual([[], ["r1"]])
})

test("events that change nothing are undecided", () => {
  expect(reportOf(incident("kraft", safe, "[heal]"))).toMatchObject({
    verdict: "undecided",
    doubts: [{ kind: "noStep" }],
  })
})

test("--kafka applies the defaults of that release, and does not pass an event that it skips", () => {
  const text = incident("cluster", safe, "[[write, crash 1]]")
  expect(["3.9.1", "2.8.2"].map((release) => reportOf(text, "--kafka", release).verdict)).toEqual([
    "passed",
    "violated",
  ])
  const impossible = incident("cluster", safe, "[write, crash 2, crash 2]")
  expect(reportOf(impossible, "--kafka", "3.9.1").verdict).toBe("undecided")
})

test("--shrink shortens a loss under a weak setting, which keeps its cause", () => {
  const text = incident("kraft", "default.replication.factor: 1", "[crash 2, write, lose-disk 1]")
  const { verdict, violations, steps } = reportOf(text, "--shrink", "--trace-dir", join(root, "found"))
  expect([verdict, violations]).toMatchObject(["violated", [{ cause: { loss: "singleReplica" } }]])
  expect(steps).toBeLessThan(reportOf(text).steps)
})

test("the trace that check saves of a loss fails and is accepted as its incident is", () => {
  const words = ["--runs", "1", "--json"]
  const checked = run("check", save(incident("kraft", three, aloneWrite)), ...words, "--trace-dir", join(root, "saved"))
  const [{ traceFile, accept }] = JSON.parse(checked.out).violations
  const resultsOf = (file: string) =>
    [run("replay", file, "--json"), run("check", file, ...words)].map(({ out }) => JSON.parse(out))
  const failed = { verdict: "violated", violations: [{ cause: { loss: "minIsrOne" }, accept }] }
  expect(resultsOf(traceFile)).toMatchObject([failed, failed])
  const accepted = save(`${readFileSync(traceFile, "utf8")}${accept}\n`)
  expect(resultsOf(accepted).map(({ verdict }) => verdict)).toEqual(["passed", "passed"])
})

test("JUnit and the page have the verdict of the text", () => {
  const [junit, html] = [join(root, "result.xml"), join(root, "result.html")]
  run("replay", save(incident("kraft", three, aloneWrite)), "--junit", junit, "--html", html)
  expect(readFileSync(junit, "utf8")).toContain('<failure message="r1 is lost"')
  expect(readFileSync(html, "utf8")).toContain("✗ violated")
})
