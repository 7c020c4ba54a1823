import { expect, test } from "vitest"
import { HistoryRecorder, type RecordedOutcome } from "../../wire/recorder/history.ts"
import { liveSystems, selectRules } from "../catalog.ts"
import { kafkaLiveProperties } from "../kafka/concurrent/properties.ts"
import { createConcurrentResults } from "./results.ts"

const partition = "quorate-test-0a1b2c3d-1t-0"

/** Twelve writes with this outcome, each followed by a read, and then a final read that lacks the last `lost` records. */
async function resultsAfter(outcomeAt: (offset: number) => RecordedOutcome, lost = 0) {
  const history = new HistoryRecorder("kafka", {})
  const records: (readonly [number, string])[] = []
  const read = (fields: object, shown = records) =>
    history.record(2, "fetch", { partition, offset: 0, ...fields }, async () => ({ type: "ok", records: shown }))
  for (let offset = 0; offset < 12; offset += 1) {
    const request = { partition, acks: "all", value: `r${offset}` }
    const { type } = await history.record(1, "produce", request, async () => outcomeAt(offset))
    if (type === "ok") records.push([offset, request.value])
    await read({})
  }
  await read({ final: true }, records.slice(0, records.length - lost))
  return createConcurrentResults(
    kafkaLiveProperties,
    history.lines,
    { recoveries: 1 },
    { known: [], isLate: () => false },
  )
}

test("a rule counts only the answers that it says something about", async () => {
  const { row } = await resultsAfter((offset) => ({ type: "ok", offset }))
  expect(row.status).toBe("passed")
  expect(Object.fromEntries(row.rules.map(({ name, checks }) => [name, checks]))).toMatchObject({
    "acknowledged-records-survive": 12,
    "records-appear-once": 13,
    "only-committed-is-visible": 0,
    "polls-skip-nothing": 0,
  })
})

test("a violation ends with the wrong answer, and says which would be right", async () => {
  const [divergence] = (await resultsAfter((offset) => ({ type: "ok", offset }), 1)).divergences
  expect(divergence).toMatchObject({ id: "acknowledged-records-survive", expected: "r11 at offset 11" })
  expect(divergence?.lines.at(-1)?.request).toBe("client 2 reads …1t-0 from offset 0 to the end")
})

test("a history in which nearly nothing succeeded is not checked", async () => {
  const { row } = await resultsAfter(() => ({ type: "fail", error: "NOT_ENOUGH_REPLICAS" }))
  const reason = "only 0 writes and 0 reads succeeded. The most frequent error was NOT_ENOUGH_REPLICAS"
  expect(row).toMatchObject({ status: "not checked", reason })
})

test("an answer that the judge cannot read leaves the phase undecided", async () => {
  expect(await resultsAfter(() => ({ type: "ok", offset: -7 }))).toMatchObject({ isUndecided: true, divergences: [] })
})

test.each(liveSystems)("no two rules of %s have one name", (system) => {
  const names = selectRules([system]).map(({ name }) => name)
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([])
})
