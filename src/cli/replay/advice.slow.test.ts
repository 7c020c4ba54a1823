// What the result of an incident says beyond its verdict: the exemptions that it has used, known bugs, and what prevents a loss.

import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { recommended } from "../../../test/helpers/incidents.ts"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { packageRoot } from "../../support/package-root.ts"

const root = toyRoot()

const save = (file: object) => fileIn(root, "incident.yaml", JSON.stringify(recommended(file)))
const run = (command: string, file: object, ...words: readonly string[]) =>
  quorate(packageRoot, [command, save(file), ...words], { width: 400 }, undefined, systems)

const resultOf = (file: object) => JSON.parse(run("replay", file, "--json").out)
const idsOf = (bugs: readonly { id: string }[]) => bugs.map(({ id }) => id)
const incident = (model: string, kafka: object, events: readonly unknown[]) => ({ model, config: { kafka }, events })
const twoReplicas = { "default.replication.factor": 2, "min.insync.replicas": 1 }

describe("a partition without a leader", () => {
  test.each([
    [
      ["write acks=1", "crash 1"],
      ["crash 2", "crash 3"],
    ],
    [["write acks=1", "crash 1"], "crash 2", "crash 3"],
  ])("has lost what its last leader lacked: %j", (...events) => {
    const { lost, says } = resultOf({ model: "kraft", events })
    expect(lost).toMatchObject([{ record: "r1", isOffline: true }])
    expect(says.at(-1)).toContain("The last leader")
  })

  test("has lost what only a broker outside the ISR has", () => {
    const events = ["write", "crash 2", ["crash 1", "lose-disk 1", "crash 1"]]
    const { lost } = resultOf(incident("cluster", { brokers: 2, ...twoReplicas }, events))
    expect(lost).toMatchObject([{ record: "r1", leader: null, isOffline: true }])
  })

  test("has not lost what a replica in the ISR has", () => {
    const events = ["write", ["crash 1", "crash 2", "crash 3"]]
    expect(resultOf({ model: "kraft", events }).says.at(-1)).toBe("Nothing is lost.")
  })
})

test("a loss that is deleted later is not denied", async () => {
  const file = save({ model: "kraft", events: [["write acks=1", "crash 1"], "delete-topic orders"] })
  const { out } = await expectTranscript("transcripts/loss-in-deleted-topic.txt", ["replay", file])
  expect(out).not.toContain("Nothing is lost")
})

describe("an exemption", () => {
  const exit = {
    model: "kraft",
    config: { kraft: { voterIdentity: "number" } },
    events: [["lose-controller-disk 1", { action: "TimeOutEarly", choice: { voter: 1 } }]],
  }
  const stops = incident("cluster", { profile: "2.6", "num.partitions": 3, ...twoReplicas }, ["stop 3", "stop 1"])
  const joins = "stopping-brokers-stay-out-of-isrs"

  test("that hides the exit of a controller is named", async () => {
    const { outcome, checked, exemptions } = resultOf(exit)
    expect([outcome, checked.includes("controllers-do-not-fail")]).toEqual(["allowed-loss", false])
    expect(exemptions).toContainEqual({ property: "controllers-do-not-fail", says: expect.stringContaining("exits") })
    const { out } = await expectTranscript("transcripts/exempt-controller-exit.txt", ["check", save(exit), "--runs=2"])
    expect(out).toContain("! Allowed: A controller exits")
  })

  test("for what a release does by design leaves the headline to the outage", async () => {
    const { code, out } = await expectTranscript("transcripts/exempt-by-design.txt", ["replay", save(stops)])
    expect([code, out]).toEqual([0, expect.stringContaining(joins)])
  })

  test("does not apply to a property that the user names", () => {
    expect(run("replay", { ...stops, property: joins }).code).toBe(1)
    expect(run("check", stops, "--runs", "1", "--property", joins).code).toBe(1)
  })

  test("for an empty ISR leaves the headline to the loss, unless a bug has emptied it", async () => {
    const kafka = {
      profile: "0.10.2",
      "unclean.leader.election.enable": true,
      "default.replication.factor": 1,
      "min.insync.replicas": 1,
    }
    const replay = (more: object) => [
      "replay",
      save(incident("cluster", { ...kafka, ...more }, ["write orders-2", "lose-disk 3"])),
    ]
    const exempt = await expectTranscript("transcripts/empty-isr.txt", replay({}))
    expect(exempt).toMatchObject({ code: 1, out: expect.stringContaining("✗ violated: r1 is lost\n") })
    const withBug = await expectTranscript("transcripts/empty-isr-by-bug.txt", replay({ offlineIsr: "emptied" }))
    expect(withBug).toMatchObject({
      code: 1,
      out: expect.stringMatching(/isr-within-replicas is violated.*KAFKA-1028/s),
    })
  })
})

test.each([
  ["4.1", ["KAFKA-19975"]],
  ["4.3", []],
])("on Kafka %s, a reassignment that waits for a dead replica names %j", (profile, ids) => {
  const events = ["write", "crash 2", "reassign orders-0 1 2 3"]
  expect(idsOf(resultOf(incident("kraft", { brokers: [0, 1, 2, 3], profile }, events)).knownBugs)).toEqual(ids)
})

test("a reassignment that waits for its new replica names no bug", () => {
  const { knownBugs, ending } = resultOf(
    incident("kraft", { brokers: 4, profile: "4.1" }, ["write", "hold 4", "reassign orders 1 2 4"]),
  )
  expect([ending.troubles.some(({ kind }: { kind: string }) => kind === "stuck"), knownBugs]).toEqual([true, []])
})

test.each([
  ["3.5.6", "set-members 4 1 2 3 4", true],
  ["3.5.9", "set-members 4 1 2 3 4", false],
  ["3.5.6", "restart 1", false],
])("on ZooKeeper %s, %s names a bug that is not modelled: %s", (profile, event, isNamed) => {
  const { unmodelledBugs } = resultOf({ model: "zookeeper", config: { "zookeeper.profile": profile }, events: [event] })
  expect(idsOf(unmodelledBugs).includes("ZOOKEEPER-3829")).toBe(isNamed)
})

test("the release of --set outranks that of an ensemble's file", () => {
  const file = { model: "zookeeper", config: { "zookeeper.profile": "3.5.6" }, events: ["set-members 4 1 2 3 4"] }
  expect(run("replay", file, "--set", "zookeeper.profile=3.5.9").out).not.toContain("ZOOKEEPER-3829")
})

describe.each(["kraft", "cluster"])("in %s, a loss is prevented by", (model) => {
  const unclean = ["crash 2", "write", "crash 1", "restart 2"]
  const all = (name: string) => [1, 2, 3].map((id) => `${name} ${id}`)

  test.each([
    [{}, [["write acks=1", "crash 1"]], { "acks=all": "waits for the followers" }],
    [{}, ["write", all("crash"), all("lose-tail")], { "log.flush.interval.messages=1": "waits for the disk" }],
    [{ ...twoReplicas, "default.replication.factor": 1 }, ["write", "lose-disk 1"], { "replication.factor=2": "" }],
    [
      { brokers: 2, ...twoReplicas, "unclean.leader.election.enable": true },
      unclean,
      {
        "min.insync.replicas=2": "1 more write is not acknowledged",
        "unclean.leader.election.enable=false": "orders-0 is offline",
      },
    ],
    [{}, ["write", all("lose-disk")], {}],
  ])("%j %j: %j", (kafka, events, prices) => {
    const { lost, preventedBy } = resultOf(incident(model, kafka, events))
    const found = preventedBy.map(({ setting, price }: { setting: string; price: string[] }) => [setting, price.join()])
    expect(lost).not.toEqual([])
    expect(found).toEqual(Object.entries(prices).map(([setting, price]) => [setting, expect.stringContaining(price)]))
  })
})
