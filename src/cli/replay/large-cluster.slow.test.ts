// Which partitions the timeline of an incident follows.

import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { recommended } from "../../../test/helpers/incidents.ts"
import { type CommandResult, fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { packageRoot } from "../../support/package-root.ts"

const root = toyRoot()

function save(model: string, kafka: object, events: readonly unknown[]): string {
  const config = { kafka: { "default.replication.factor": 3, "min.insync.replicas": 1, ...kafka } }
  return fileIn(root, "incident.yaml", JSON.stringify(recommended({ model, config, events })))
}

const replay = (model: string, kafka: object, events: readonly unknown[]) =>
  readTimeline(quorate(packageRoot, ["replay", save(model, kafka, events)], { width: 120 }, undefined, systems))

/** The timeline without the result. `text` has no line breaks. */
function readTimeline({ code, out }: CommandResult) {
  const [table = ""] = out.split("\n\n")
  const partitions = [...new Set(table.match(/\b(?:orders|logs)-\d+/g))].toSorted()
  return { code, table, partitions, text: table.replaceAll(/\s+/g, " ") }
}

test("after a pass, a large cluster shows the one partition that the events name, with its leader and its ISR", async () => {
  const events = [
    "write orders-9",
    ["crash 5", "crash 6"],
    "write orders-9",
    "crash 4",
    ["restart 5", "restart 6"],
    "restart 4",
  ]
  const file = save("kraft", { brokers: 6, profile: "3.9", "num.partitions": 12 }, events)
  const { code, table, partitions } = readTimeline(
    await expectTranscript("transcripts/large-cluster.txt", ["replay", file]),
  )
  expect([code, partitions]).toEqual([0, ["orders-9"]])
  expect(table.split("\n").length).toBeLessThanOrEqual(40)
})

test.each(["kraft", "cluster"])("%s shows each named partition, also the default one, and no other", (model) => {
  const { partitions, text } = replay(model, { "num.partitions": 4 }, [
    "write",
    "write orders-2",
    "crash 3",
    "restart 3",
  ])
  expect(partitions).toEqual(["orders-0", "orders-2"])
  expect(text).toContain("ISR (orders-2)")
  expect(text).toContain("The timeline follows orders-0 and orders-2, and leaves out")
})

test("an event about a topic names all its partitions", () => {
  const topics = { orders: { partitions: 2 }, logs: { partitions: 2 } }
  expect(replay("kraft", { topics }, ["set-min-isr logs 2", "crash 3"]).partitions).toEqual(["logs-0", "logs-1"])
})

test.each([
  ["a small cluster", 2, ["write orders-1", "crash 3"]],
  ["events that name no partition", 4, ["crash 3"]],
])("nothing is left out for %s", (_, count, events) => {
  const { partitions, text } = replay("kraft", { "num.partitions": count }, events)
  expect(partitions).toHaveLength(count)
  expect(text).not.toContain("leaves out")
})

test("after a violation, the legend names the partition that the columns follow", () => {
  const events = ["write orders-0", "crash 1", "write orders-1", "crash 2", "restart 1", "elect-unclean orders-1"]
  const { code, text } = replay("kraft", { brokers: 2, "default.replication.factor": 2, "num.partitions": 2 }, events)
  expect([code, text]).toEqual([1, expect.stringContaining("The timeline follows orders-1, and leaves out")])
})
