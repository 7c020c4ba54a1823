import { join } from "node:path"
import { explainViolation } from "../../commands/check/findings.ts"
import { bytesLeft } from "../../commands/check/watch.ts"
import { withLeniency } from "../../commands/check/with-leniency.ts"
import { type KnockoutResult, knockout as knockoutOf } from "../../commands/knockout/knockout.ts"
import type { KnockoutRow } from "../../commands/knockout/row.ts"
import { formatRuleChange } from "../../commands/knockout/rule-change.ts"
import { findScenario } from "../../formats/spec/find-scenario.ts"
import { readRules } from "../../formats/spec/rules.ts"
import { type RunSettings, readScenario, type Scenario, withoutExpectedFailures } from "../../formats/spec/scenario.ts"
import { decide } from "../../report/decide.ts"
import type { Report } from "../../report/report.ts"
import { toSearchRule } from "../../search/leniency.ts"
import { QuorateError } from "../../support/errors.ts"
import type { CommandContext } from "../context.ts"
import { exitCodes, exitInterrupted } from "../exit.ts"
import { parse, parseDuration, parseSeed, parseWholeNumber, reportOptions } from "../input/arguments.ts"
import { parseSetOptions } from "../input/set-options.ts"
import type { Io } from "../io.ts"
import { writeJunit } from "../print/junit-report.ts"
import { checkOutputFiles } from "../print/output-files.ts"
import { knockoutHelp } from "./help.ts"
import { knockoutToJson } from "./json.ts"
import { formatKnockoutLines } from "./lines.ts"

/** Seconds for all of it by default: enough to see something, and not so long that a user gives up. */
const defaultBudget = 300

const options = {
  ...reportOptions,
  budget: { type: "string" },
  set: { type: "string", multiple: true },
  runs: { type: "string" },
  seed: { type: "string" },
} as const

/** `quorate knockout SCENARIO`: which rule protects which property, found by changing each rule in turn. */
export function knockout(args: readonly string[], context: CommandContext): number {
  const { io, root, systems, help } = context
  const { values, positionals } = parse("knockout", args, options)
  if (values.help === true) return help(knockoutHelp)
  checkOutputFiles(values)
  const [given = "usual-faults", ...more] = positionals
  if (more.length > 0) throw new QuorateError("USAGE", `knockout: expected one scenario, found ${more.join(" ")} too`)
  const { path, shownAs } = findScenario(given, root)
  const overrides = parseSetOptions(values.set, args)
  // The known bugs are fixed, and the faults with an allowed loss are switched off, so that the unchanged scenario
  // should pass.
  const scenario = withoutExpectedFailures(readScenario(path, systems, { overrides, shownAs, root }))
  for (const note of scenario.notes) io.err(`note: ${note}`)
  const budget = parseDuration("budget", values.budget) ?? defaultBudget
  const runs = parseWholeNumber("runs", values.runs, 1)
  const seed = parseSeed(values.seed)
  const settings = { ...scenario.run, ...(runs === undefined ? {} : { runs }), ...(seed === undefined ? {} : { seed }) }
  const found = search(scenario, settings, budget, context)
  io.status("")
  const report = decideUnchanged(scenario, found)
  if (values.json === true) io.out(JSON.stringify(knockoutToJson(scenario, settings, found, report), null, 2))
  else for (const line of formatKnockoutLines(scenario, found, report, io)) io.out(line)
  writeJunit(values.junit, "quorate knockout", [{ name: scenario.file, report }], io)
  if (io.isInterrupted()) return exitInterrupted
  return exitCodes[report.verdict]
}

/** The verdict is about the scenario without any change. A change is meant to violate a property. */
function decideUnchanged(scenario: Scenario, { unchanged }: KnockoutResult): Report {
  // `withLeniency` adds the release's known bugs, and what a search tolerates. Its exemptions are left out below,
  // because the runs had none.
  const lenient = withLeniency(scenario, { strict: false })
  const findings = unchanged.violations.map((violation) => {
    const { counterexample: _, ...finding } = explainViolation({ ...lenient, allowedLosses: {} }, violation)
    return finding
  })
  const isEmpty = unchanged.isCut && unchanged.runsMax > 0 && unchanged.runs === 0 && findings.length === 0
  const doubts = isEmpty ? [{ kind: "stopped", says: "the time ran out before the first run. Raise --budget" }] : []
  return decide({ ...toSearchRule(lenient.leniency), findings, doubts, notes: scenario.notes })
}

function search(
  scenario: Scenario,
  settings: RunSettings,
  budget: number,
  { io, root, systems }: CommandContext,
): KnockoutResult {
  const end = io.now() + budget
  return knockoutOf(scenario, systems, {
    root,
    settings,
    rules: readRules(join(root, "spec/rules")),
    // The remaining searches share the remaining time equally. `kept` is the share of the budget that is reserved for a
    // later phase.
    watch: (searchesLeft, kept) => {
      const now = io.now()
      const until = now + Math.max(end - kept * budget - now, 0) / searchesLeft
      return {
        shouldStop: () => io.isInterrupted() || io.now() >= until,
        onProgress: () => undefined,
        memoryLeft: (needed) => bytesLeft(io, {}, needed),
      }
    },
    onRow: (row) => reportRow(row, io),
  })
}

/** A line for each change as soon as its result is known: the matrix can only be printed at the end. */
function reportRow(row: KnockoutRow, io: Io): void {
  const known = row.broken.map(({ property, length }) => `${property} ${length}`).join(", ")
  const line = `… ${formatRuleChange(row.change)}: ${known === "" ? "nothing so far" : known}`
  if (io.isTerminal) io.status(line)
  else io.err(line)
}
