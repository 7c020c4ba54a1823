import { expect, test } from "vitest"
import { decide } from "../../report/decide.ts"
import type { Finding, Report } from "../../report/report.ts"
import { formatJunit } from "./junit-report.ts"

const lost: Finding = { property: "kept", says: "r1 <is> lost", cause: { kind: "weak-setting", loss: "minIsrOne" } }
const unfixed: Finding = { ...lost, cause: { kind: "known-bug", id: "KAFKA-1" } }
const doubts = [{ kind: "guess", says: "a value is a guess" }]
const cases = [{ name: "kept", checks: 2 }, { name: "ordered" }, { name: "unused", skipped: "never checked" }]
const format = (report: Report): string => formatJunit("quorate check", [{ name: "a.yaml", report, cases }])

test.each([
  ["a pass", {}, 'tests="3" failures="0" errors="0" skipped="1"'],
  ["two violations", { findings: [lost, lost], doubts }, 'tests="4" failures="2" errors="0" skipped="1"'],
  ["an unlisted property", { findings: [{ ...lost, property: "other" }] }, 'tests="4" failures="1" errors="0"'],
  [
    "an accepted loss",
    { findings: [lost], accepted: { losses: ["minIsrOne"] } },
    'failures="0" errors="0" skipped="2"',
  ],
  ["an unfixed bug", { faults: "search" as const, findings: [unfixed] }, 'failures="0" errors="0" skipped="1"'],
  ["a doubt", { doubts }, 'tests="4" failures="0" errors="1"'],
  ["an unreached goal", { otherwise: "unreached" as const }, 'tests="4" failures="0" errors="1"'],
])("%s is counted as its verdict demands", (_, evidence, counts) => {
  expect(format(decide({ faults: "given", findings: [], ...evidence })).split("\n")[1]).toContain(counts)
})

test("a failure says what happened and what helps", () => {
  const xml = format(decide({ faults: "given", findings: [lost] }))
  expect(xml).toContain('<testcase classname="a.yaml" name="kept" assertions="2">')
  expect(xml).toContain('<failure message="r1 &#60;is&#62; lost">')
  expect(xml).toContain("Use min.insync.replicas=2")
})

test("a pass without cases is one passed case", () => {
  const xml = formatJunit("quorate judge", [{ name: "h", report: decide({ faults: "given", findings: [] }) }])
  expect(xml).toContain('<testcase classname="h" name="passed"/>')
})
