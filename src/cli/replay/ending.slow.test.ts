// What an operator reads: the timeline of an incident, the state at its end, and its picture.

import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { recommended } from "../../../test/helpers/incidents.ts"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { packageRoot } from "../../support/package-root.ts"

const root = toyRoot()

const save = (file: object | string) =>
  fileIn(root, "incident.yaml", typeof file === "string" ? file : JSON.stringify(recommended(file)))
const replay = (file: object | string, ...words: readonly string[]) =>
  quorate(packageRoot, ["replay", save(file), ...words], { width: 120 }, undefined, systems)

const resultOf = (file: object | string, ...words: readonly string[]) =>
  JSON.parse(replay(file, "--json", ...words).out)
const troublesOf = (file: object) =>
  resultOf(file).ending.troubles.map(({ kind, subject }: Record<string, string>) => `${kind}: ${subject}`)

describe("an incident in which all replicas crash, and one loses its disk", () => {
  const file = {
    model: "kraft",
    events: ["write", "crash 2", "crash 3", "crash 1", "lose-disk 1", "restart 2", "restart 3"],
  }

  test("fits a screen, and shows the records of each broker", async () => {
    const { out } = await expectTranscript("transcripts/all-crash.txt", ["replay", save(file)])
    expect(out.trimEnd().split("\n").length).toBeLessThanOrEqual(44)
    expect(out).toContain("Lost: r1")
  })

  test("does not count the property that exempts its loss", () => {
    const { checked, exempt } = resultOf(file)
    expect([checked.includes("acknowledged-records-survive"), exempt]).toEqual([
      false,
      expect.arrayContaining(["acknowledged-records-survive"]),
    ])
  })

  test("has its events, its loss and its end in --mermaid", async () => {
    const { out } = await expectTranscript("transcripts/all-crash-mermaid.txt", ["replay", save(file), "--mermaid"])
    expect(out).toContain("Lost: r1")
  })

  test("has them in --svg too", () => {
    expect(replay(file, "--svg").out).toMatch(/Event 1: write.*Event 7: restart 3.*r1 is lost.*At the end.*Lost: r1/s)
  })
})

describe.each([
  ["kraft", "transcripts/broker-ids-kraft.txt"],
  ["cluster", "transcripts/broker-ids-cluster.txt"],
] as const)("the end of an incident of %s", (model, withOwnIds) => {
  const incident = (events: readonly unknown[], kafka = {}) => ({ model, config: { kafka }, events })

  test.each([
    [["write"], []],
    [["crash 3"], ["degraded: orders-0"]],
    [["crash 2", "crash 3"], ["below-min-isr: orders-0"]],
    [["crash 1", "crash 2", "crash 3"], ["offline: orders-0"]],
    [["partition-network 1 clients"], ["offline: orders-0"]],
    [["write", "hold 4", "reassign orders 1,2,4"], ["stuck: the reassignment of orders-0"]],
  ])("after %j has %j", (events, troubles) => {
    const found = troublesOf(incident(events, { brokers: 4 }))
    expect(found).toEqual(troubles.length === 0 ? [] : expect.arrayContaining(troubles))
  })

  test.each(["lose-disk", "lose-tail"])("has lost the record after %s of all brokers at once", (name) => {
    const all = [1, 2, 3].map((broker) => `${name} ${broker}`)
    expect(resultOf(incident(["write", all])).lost).toMatchObject([{ record: "r1" }])
    expect(resultOf(incident(["write", ...all])).lost).toEqual([])
  })

  test("names brokers by their own ids", async () => {
    const file = save(incident(["write", "crash 0", "crash 1001"], { brokers: [0, 1001, 7] }))
    const { out } = await expectTranscript(withOwnIds, ["replay", file])
    expect(out).not.toMatch(/broker [123]\b/)
  })

  test("names a topic that is gone with the disks of the quorum", () => {
    const wipe = [1, 2, 3].map((id) => `lose-${model === "kraft" ? "controller" : "zookeeper"}-disk ${id}`)
    const brokers = (name: string) => [1, 2, 3].map((id) => `${name} ${id}`)
    const { outcome, ending } = resultOf(incident(["write", [...brokers("crash"), ...wipe], brokers("restart")]))
    expect(outcome).not.toBe("passed")
    expect(ending.lostTopics).toEqual(["orders"])
    // KRaft's dynamic quorum elects nobody, so no broker learns that its partition is gone.
    expect(ending.lost[0]?.record).toBe(model === "kraft" ? undefined : "r1")
  })
})

test.each([
  ["kraft", ["crash-controller 1", "crash-controller 2"], "no-leader: the KRaft quorum"],
  ["cluster", ["crash-zookeeper 1", "crash-zookeeper 2"], "no-leader: the ZooKeeper ensemble"],
  ["zookeeper", ["crash 1", "crash 2"], "no-leader: the ZooKeeper ensemble"],
  ["cluster", ["crash 3", "delete-topic orders"], "stuck: the deletion of orders"],
])("%s after %j has %s", (model, events, trouble) => {
  expect(troublesOf({ model, events })).toContain(trouble)
})

test.each([
  [
    { "kafka.profile": "3.6" },
    ["crash-controller 2", "crash-controller 3"],
    "no majority behind its leader, controller 1",
  ],
  [{ "kafka.offsets.topic.replication.factor": 1 }, ["crash 2"], "__consumer_offsets-0 is offline"],
  [{ "budgets.retentions": 1 }, ["write"], "Not used: budgets.retentions"],
  [{ "kafka.auto.create.topics.enable": true }, ["delete-topic orders", "write", "write"], "r2 is acknowledged"],
  [{}, ["isolate 3"], "Broker 3 runs, but is not registered"],
])("with %j, the result of %j says: %s", (config, events, says) => {
  expect(replay({ model: "kraft", config, events }).out).toContain(says)
})

describe("the partitions of __consumer_offsets that the model leaves out", () => {
  const incident = (brokers: number, replicas: number, events: readonly string[]) => ({
    model: "kraft",
    config: { kafka: { brokers, "min.insync.replicas": 1, "offsets.topic.replication.factor": replicas } },
    events,
  })
  const offline = (file: object) => troublesOf(file).filter((one: string) => /^offline: .*__consumer_offsets/.test(one))

  test.each([1, 2, 3])("with one replica are offline without broker %i", (broker) => {
    expect(offline(incident(3, 1, [`crash ${broker}`]))).toHaveLength(1)
  })

  test("with one replica come back with their broker", () => {
    expect(offline(incident(3, 1, ["crash 1", "restart 1"]))).toEqual([])
  })

  test("name the missing brokers in the order of their ids", () => {
    const kafka = { brokers: 4, brokerIds: [1, 2, 3, 10] }
    const offsetsTopic = {
      partitions: 2,
      replicationFactor: 2,
      minInsyncReplicas: 1,
      replicas: [
        [1, 3],
        [10, 2],
      ],
    }
    const file = { model: "kraft", config: { kafka, transactions: { offsetsTopic } }, events: ["crash 2", "crash 10"] }
    expect(resultOf(file).ending.troubles).toContainEqual(
      expect.objectContaining({ subject: "__consumer_offsets-1", says: "is offline without brokers 2 and 10" }),
    )
  })

  test("may be offline if as many brokers are away as they have replicas", () => {
    const { troubles } = resultOf(incident(6, 2, ["crash 4", "crash 6"])).ending
    const says = expect.stringMatching(/^is offline if/)
    const subject = "a part of __consumer_offsets"
    expect(troubles).toContainEqual({ kind: "degraded", subject, says, isUncertain: true })
  })
})

test("the end names two leaders of an ensemble, and in-sync replicas that differ", () => {
  expect(troublesOf({ model: "zookeeper", events: ["set-members 1 1"] })).toContain(
    "split-brain: the ZooKeeper ensemble",
  )
  const kafka = { profile: "0.10.2", brokers: 2, "default.replication.factor": 2, "min.insync.replicas": 1 }
  const events = ["write", ["crash 1", "crash 2"], "lose-tail 1", "write", "restart 2"]
  expect(replay({ model: "cluster", config: { kafka }, events }).out).toContain("broker 1 has r2 and broker 2 has r1")
})

test("a reassignment vanishes with its controller, unless it is a znode", () => {
  const events = [["reassign orders 1 2 4", "crash-controller"], "restart 1"]
  const troublesIn = (profile: string) =>
    troublesOf({ model: "cluster", config: { kafka: { brokers: 4, profile } }, events })
  expect([troublesIn("3.9"), troublesIn("2.1")]).toEqual([["vanished: the reassignment of orders-0"], []])
})

test("a new disk of one static controller is no violation", () => {
  const file = { model: "kraft", config: { "kafka.profile": "3.7" }, events: ["write", "lose-controller-disk 3"] }
  expect(resultOf(file)).toMatchObject({ outcome: "passed", ending: { troubles: [] } })
})

test("a property that every state skips is not counted", () => {
  const checkedIn = (events: readonly string[]) => resultOf({ model: "zookeeper", events }).checked
  expect(checkedIn(["write", "read"])).toContain("syncs-are-fresh")
  expect(checkedIn(["lose-disk 1", "lose-disk 2", "lose-disk 3", "read"])).not.toContain("syncs-are-fresh")
})

test("the largest cluster runs", () => {
  const config = { kafka: { brokers: 12, "num.partitions": 50 }, "kraft.controllers": 9 }
  const { outcome, ending } = resultOf({ model: "kraft", config, events: ["write orders-49", "crash 12"] })
  expect([outcome, ending.troubles.length]).toEqual(["passed", 12])
})

test("the state after the last event is not called the end, if the timeline goes on", async () => {
  const events = ["create-topic payments", "partition-network 3 zookeeper", "delete-topic payments"]
  const topics = { orders: {}, payments: { replicationFactor: 2, exists: false } }
  const file = save({ model: "cluster", config: { kafka: { topics } }, property: "bootstrap-answers-agree", events })
  const { out } = await expectTranscript("transcripts/timeline-goes-on.txt", ["replay", file])
  expect(out).not.toContain("At the end")
})

test("a long incident has a line for each event", () => {
  const { code, out } = replay({ model: "kraft", events: Array(120).fill("write") })
  expect([code, out]).toEqual([0, expect.stringContaining("Event 120: write → r120 is acknowledged")])
})

test.each([
  [{ events: Array(1_001).fill("write") }, "at most 1,000 events, found 1,001"],
  [{ events: Array(501).fill(["write", "read"]) }, "at most 1,000 events, found 1,002"],
  [{ config: { "kafka.brokers": 1001 } }, "1000"],
  [{ config: { "kafka.brokers": Array.from({ length: 1001 }, (_, id) => id) } }, "at most 1000 brokers"],
  [{ config: { "kraft.controllers": 10 } }, "9"],
  [{ model: "zookeeper", config: { servers: 10 } }, "9"],
  [{ config: { "kafka.num.partitions": 200_001 } }, "200000"],
  [{ events: ["write orders-200000"] }, "below 200000"],
  [{ events: ["write a-149999", "write b-149999"] }, "200000"],
])("input past a limit is refused with that limit: %#", (changes, limit) => {
  const { code, err } = replay({ model: "kraft", events: ["write"], ...changes })
  expect([code, err.replace(root, "")]).toEqual([65, expect.stringContaining(limit)])
})
