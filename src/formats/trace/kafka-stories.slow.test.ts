import { readdirSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { readTrace } from "./read.ts"
import { buildTimeline } from "./timeline.ts"
import { formatWhere } from "./where.ts"

function told(file: string) {
  const { model, data, property } = readTrace(join(packageRoot, "traces", file), systems)
  const { where = {} } = data
  const healing = property.kind === "afterHealing" ? (data.healing ?? []) : undefined
  const timeline = buildTimeline(model, { ...data, healing, where })
  const lines = [...timeline.steps, ...timeline.healing, ...timeline.loop]
  return { ...timeline, model, where, lines, text: lines.map(({ last, says }) => `${last}: ${says}`).join("\n") }
}

const bug = (id: string) => told(`bugs/${id}.yaml`)

test("a late request has the step that sends it, and the step in which it arrives (KAFKA-14139)", () => {
  const { text, place } = bug("KAFKA-14139")
  expect(text).toContain("5: broker 2 sends an AlterPartition request (ISR 2,1) to controller 2, but it is delayed")
  expect(text).toContain("8: broker 1 starts with an empty disk")
  expect(text).toContain(
    "10: controller 2 receives the delayed AlterPartition request of step 5; broker 1 joins the ISR",
  )
  expect(place).toBe("Broker 1 is in the ISR of orders-0, but lacks the acknowledged record r1 at offset 0.")
})

test("a fenced broker that keeps its partition is named, with its epochs (KAFKA-18106)", () => {
  expect(bug("KAFKA-18106").steps.at(-1)?.says).toBe(
    "broker 1 comes back before the controller has fenced it, registers with broker epoch 5, is fenced and stays the leader of orders-0 in epoch 1",
  )
})

test("the timeline shows both elections, and the leader that misses one (missed-epoch)", () => {
  const { text, steps } = bug("missed-epoch")
  expect(text).toMatch(/broker 1 is elected leader of epoch 2.*\n.*broker 2 is elected leader of epoch 3/)
  expect(text).toContain("sends a metadata update (leader 2, epoch 3) to brokers 1, 2 and 3, but it is delayed")
  expect(text).toContain("remains the leader in epoch 3, straight from epoch 1")
  expect(text).toContain(
    "keeps the old fetch offsets of its followers and commits r1, counting a fetch of broker 3 from an earlier epoch",
  )
  expect(text).toContain("follows broker 1 in epoch 2 and truncates r1 from its log")
  expect(steps.at(-1)?.summary).toMatchObject({ "broker 1": "leads e2", "broker 2": "leads r1", epoch: "3" })
})

test("two elections within one step get a line each", () => {
  const [first, second] = bug("KAFKA-8532").steps
  expect([first?.last, second?.last]).toEqual([1, 1])
  expect(first?.says).toContain("broker 2 is elected controller of epoch 2")
  expect(second?.says).toContain("broker 2 is elected leader of epoch 1")
  expect([first?.summary.leader, second?.summary.leader]).toEqual(["1", "2"])
})

test("a stuck client has a column, and the timeline says why it is stuck (KAFKA-8206)", () => {
  const { end, subjects, reasons } = bug("KAFKA-8206")
  expect(subjects).toContain("client 1")
  expect(end).toMatchObject({ "client 1": "leader 2 e1", leader: "1" })
  expect(reasons).toContain("Client 1 knows only broker 2, which it cannot reach, so it gets no new metadata.")
})

test.each([
  ["removed-controller", "Controller 2 needs 2 of the voters 1,2, but its log is behind that of 1."],
  ["KAFKA-18138", "Broker 1 is never fenced, because the controller has no session for it that could expire."],
  ["KAFKA-13461", "Broker 1 holds the node /controller, but does not act as the controller."],
])("a cluster that does not recover has a reason (%s)", (id, reason) => {
  expect(bug(id).reasons).toContain(reason)
})

test.each([
  ["KAFKA-7415", "truncates r1 r2 from its log, as its leader says: unknown epoch"],
  ["KAFKA-9839", "ignores LeaderAndIsr (leader 2, epoch 1), whose broker epoch differs from its own"],
  ["KAFKA-13790", "reads an ISR change of orders-0 that it knows already and adopts the outdated ISR 1"],
  ["KAFKA-10706", "receives a Fetch response (the logs diverge at offset 1) from broker 2"],
])("a step has its cause beside it (%s)", (id, words) => {
  expect(bug(id).text).toContain(words)
})

test("the timeline of every cluster trace uses words, and ends with a sentence", () => {
  const files = readdirSync(join(packageRoot, "traces"), { recursive: true, encoding: "utf8" })
  for (const file of files.filter((name) => /^(bugs|cluster|kraft).(?!ZOOKEEPER).*\.yaml$/.test(name))) {
    const { model, where, lines, place, reasons } = told(file)
    if (model.name !== "cluster" && model.name !== "kraft") continue
    const texts = [...lines.flatMap(({ says, summary }) => [says, ...Object.values(summary)]), place, ...reasons]
    const isRaw = (text: string): boolean =>
      /undefined|null|NaN|[{}]/.test(text) || model.actions.some(({ name }) => text.startsWith(name))
    expect([file, texts.filter(isRaw), place === formatWhere(where)]).toEqual([file, [], false])
  }
})
