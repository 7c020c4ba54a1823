import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { exhaustive } from "../../engine/index.ts"
import { readBugs, requireBugEntry } from "../../formats/spec/bugs.ts"
import { packageRoot } from "../../support/package-root.ts"
import type { ExaminedBug } from "./examine.ts"
import { buildScenarioPair } from "./pair.ts"
import { formatBugTrace, rewriteBugTrace } from "./trace.ts"

const bugs = readBugs(join(packageRoot, "spec/bugs"))
const bug = requireBugEntry("KAFKA-1028", { bugs, outOfScope: [] }) as (typeof bugs)[number]
const pair = buildScenarioPair(bug, systems)
const report = exhaustive(pair.before.model, [pair.before.property], {})

const examined = { bug, pair, found: { report, violation: report.violation } } as ExaminedBug
const fresh = formatBugTrace(examined)

/** The fresh trace with one text replaced. */
function edited(from: string | RegExp, to: string): string {
  expect(fresh).toMatch(from)
  return fresh.replace(from, to)
}

test("a recorded trace that still holds stays, however it was found", () => {
  const recorded = edited(/states: \d+/, "states: 7")
  expect(formatBugTrace(examined, recorded)).toBe(recorded)
})

test("it keeps the former value of a later choice, unless it is written again by name", () => {
  const recorded = formatBugTrace(examined, edited("  kafka: {", "  kafka: { offsetReset: earliest,"))
  expect(recorded).toContain("offsetReset: earliest")
  expect(formatBugTrace(examined, recorded)).toBe(recorded)
  expect(rewriteBugTrace(bug, pair.before, recorded)).toBe(fresh)
})

test.each([
  ["another configuration", "  kafka: {", "  kafka: { epochStart: onFirstAppend,"],
  ["outdated changes", /(?<=changes:\n)/, "      gone: 1 → 2\n"],
  ["a step that is not possible", /(?<=\nsteps:\n {2}- action: )\w+/, "Gone"],
  ["a step too few", /(?<=\nsteps:\n) {2}- .*\n( {4}.*\n)+/, ""],
])("a trace with %s is written again", (_, from, to) => {
  expect(formatBugTrace(examined, edited(from, to))).toBe(fresh)
})

test("steps that no longer violate the property are not kept", () => {
  expect(rewriteBugTrace(bug, pair.after, fresh)).toBeNull()
})
