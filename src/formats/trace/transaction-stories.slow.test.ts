import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { drawDiagram } from "../picture/picture.ts"
import { readTerms } from "../spec/terms.ts"
import { readTrace } from "./read.ts"
import { runTermExample } from "./term-run.ts"
import { buildTimeline } from "./timeline.ts"
import { formatWhere } from "./where.ts"

const folder = join(packageRoot, "traces")

function told(file: string) {
  const { model, data, property } = readTrace(join(folder, file), systems)
  const { where = {} } = data
  const healing = property.kind === "afterHealing" ? (data.healing ?? []) : undefined
  const parts = { ...data, healing, where }
  const timeline = buildTimeline(model, parts)
  const lines = [...timeline.steps, ...timeline.healing, ...timeline.loop]
  return {
    ...timeline,
    model,
    parts,
    lines,
    text: lines.map(({ says }) => says).join("\n"),
    why: timeline.reasons.join(" "),
  }
}

const bug = (id: string) => told(`bugs/${id}.yaml`)

test("the timeline of the torn transaction has its cause and its effect", () => {
  const { text, why, steps } = bug("torn-transaction")
  expect(text).toMatch(
    /loads PrepareCommit without waiting until all replicas have it.*which commits t1.*lacks PrepareCommit.*which aborts t1/s,
  )
  expect(why).toMatch(/even if that is not committed.*the next coordinator lacked that decision/)
  expect(why).toMatch(/consumer gets the part of t1 in (orders-\d), but not the part in (?!\1)/)
  expect(steps.map(({ summary }) => summary.coordinator)).toContain("(PrepareCommit e1)")
})

test.each([
  ["unlisted-partition", "may lack the record that says so", "a later one lacks the record that added it"],
  ["returning-producer", "which producer 2 was given too", "even if a successor has bumped the epoch"],
  ["aborted-successor", "because of the InitProducerId of producer 1 (epoch 0)", "does not check the epoch"],
  ["revived-producer", "for an id that it does not know", "The id had expired"],
  ["inherited-guard", "a record of t1, and asks the coordinator", "entry dates from a request of KIP-890"],
  ["stale-sequence", "the late record of t1, and asks the coordinator", "sequence number of the late duplicate"],
  ["unwritable-state", "sets transaction.version to 0", "have no field for the protocol"],
  ["early-switch", "before its records are sent and switches to KIP-98", "whose partition it has never added"],
  ["KAFKA-17754", "receives the delayed EndTxn request of step", "EndTxn names a producer id and an epoch"],
  ["KAFKA-19446", "the late commit marker, which commits t2", "A marker names a producer id and an epoch"],
  ["KAFKA-19999", "rejects the commit marker", "A leader has rejected a marker"],
  ["KAFKA-16352", "fails over", "a marker of an earlier coordinator epoch"],
])("the timeline names the step that goes wrong, and its reason (%s)", (id, step, reason) => {
  expect(bug(id)).toMatchObject({ text: expect.stringContaining(step), why: expect.stringContaining(reason) })
})

test("a picture has the lanes of roles, and draws a late request where it is sent and where it arrives", () => {
  const { model, parts } = bug("KAFKA-17754")
  const { lanes, steps } = drawDiagram(model, parts)
  expect(lanes).toEqual(["producer 1", "coordinator", "orders-0"])
  expect(steps.flatMap(({ arrows }) => arrows.flatMap(({ late }) => late?.end ?? []))).toEqual(["sent", "arrived"])
})

test.each([
  ["last stable offset", ["offset 0, and gets no record", "offset 4, and gets t2"]],
  ["exactly-once", ["offset 4, and gets t2"]],
])("the run of the term %s shows what a consumer gets", (name, reads) => {
  const runs = readTerms(join(packageRoot, "spec/terms")).filter(({ term }) => term === name)
  const lines = runs
    .map((term) => runTermExample(term, systems))
    .flatMap(({ model, steps }) => buildTimeline(model, { steps, where: {} }).steps)
  expect(lines.flatMap(({ says }) => /offset \d+, and gets .*/.exec(says) ?? [])).toEqual(reads)
})

test("the timeline of every trace of transactions uses words, has no broker 0, and ends with a sentence", () => {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
    (file) => file.endsWith(".yaml") && /^model: transactions$/m.test(readFileSync(join(folder, file), "utf8")),
  )
  expect(files).not.toEqual([])
  for (const file of files) {
    const { model, parts, lines, place, reasons } = told(file)
    const texts = [...lines.flatMap(({ says, summary }) => [says, ...Object.values(summary)]), place, ...reasons]
    const isRaw = (text: string): boolean =>
      /undefined|null|NaN|[{}]|(broker|coordinator) 0/.test(text) ||
      model.actions.some(({ name }) => text.startsWith(name))
    expect([file, texts.filter(isRaw), place === formatWhere(parts.where)]).toEqual([file, [], false])
  }
})
