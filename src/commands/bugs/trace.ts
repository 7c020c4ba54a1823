// Produces the text of `traces/bugs/ID.yaml`, the stored counterexample of a known bug. Existing steps are kept as long
// as they still show the bug, so that the files change as little as possible. `side` is the bug's scenario with the
// rule that has the bug. A bug `isCurrent` if the latest release still has it.

import { chooseBaseline, fillDefaults, readBaselineValues } from "../../formats/baseline/baseline.ts"
import { listLaterChoices } from "../../formats/baseline/later-choices.ts"
import { newestBaseline } from "../../formats/baseline/names.ts"
import { type Bug, isCurrent } from "../../formats/spec/bugs.ts"
import { ruleChoicesLabelled } from "../../formats/spec/choices.ts"
import { applyOverrides } from "../../formats/spec/overrides.ts"
import { judgeTrace } from "../../formats/trace/judge.ts"
import type { TraceData } from "../../formats/trace/trace.ts"
import { describeTracedBug } from "../../formats/trace/traced-bug.ts"
import { traceOf, withChanges } from "../../formats/trace/violation.ts"
import { traceText } from "../../formats/trace/write.ts"
import { invariant } from "../../support/errors.ts"
import { partAt } from "../../support/validate.ts"
import { parseText } from "../../support/yaml/document.ts"
import type { ExaminedBug } from "./examine.ts"
import { type BugScenario, buildBugScenario } from "./pair.ts"

/** The text of the trace file of a bug: its story, and the trace that a search found. */
export function formatFoundTrace(
  bug: Bug,
  side: BugScenario,
  { report, violation }: NonNullable<ExaminedBug["found"]>,
): string {
  const text = formatWithHeader(
    bug,
    traceOf({ ...side, file: undefined, properties: [side.property] }, report, violation),
  )
  if (!isCurrent(bug)) return text
  const released = rewriteBugTrace(bug, side, text)
  invariant(
    released !== null,
    `the trace of ${bug.id} needs a fix that no release has. Remove that fix from its config`,
  )
  return released
}

/**
 * The recorded text of a bug's trace, written again without a search: the same steps, and what each of them changes now. Null if
 * they are no longer a shortest way to the bug.
 */
export function rewriteBugTrace(bug: Bug, side: BugScenario, recorded: string): string | null {
  const { system, config, model, property } = isCurrent(bug) ? withReleasedRules(bug, side) : side
  const old = parseTrace(bug, recorded)
  const { steps, healing = [], loop = [] } = old
  // `withChanges` replays the steps as far as they are possible, and notes in each what it changes in the state.
  const all = withChanges(model, [...steps, ...healing, ...loop])
  const healed = steps.length + healing.length
  if (steps.length !== bug.length || all.length < healed + loop.length) return null
  const data = {
    ...old,
    property: property.name,
    model: system.name,
    baseline: chooseBaseline(system.name, config),
    config: config as TraceData["config"],
    steps: all.slice(0, steps.length),
    ...(old.healing === undefined ? {} : { healing: all.slice(steps.length, healed) }),
    ...(old.loop === undefined ? {} : { loop: all.slice(healed) }),
  }
  const judgement = judgeTrace({ file: bug.id, data, system, config, notes: [], model, property, overrides: [] })
  return judgement.kind === "violated" && judgement.step === steps.length ? formatWithHeader(bug, data) : null
}

/**
 * The text of a bug's trace, with as few changes as possible. The trace of a fixed bug keeps the former values of
 * choices that were added after it, if its steps lead to the bug with and without them. The former value (`before`) is
 * what the model did before that choice existed.
 */
function refreshStoredTrace(bug: Bug, side: BugScenario, recorded: string): string | null {
  const again = rewriteBugTrace(bug, side, recorded)
  if (again === null || again === recorded || isCurrent(bug)) return again
  const { system, config } = side
  const old = fillDefaults(parseTrace(bug, recorded).config, readBaselineValues(newestBaseline, system.name, config))
  const former = listLaterChoices(system)
    .filter(({ path, values, before }) => partAt(old, path) === before && partAt(config, path) === values[0])
    .map(({ id, path, before }) => ({ text: `${id}=${before}`, path, value: before }))
  return rewriteBugTrace(bug, buildBugScenario(bug, system, applyOverrides(system, config, former)), recorded) ?? again
}

/** The text of the trace file of an examined bug. A `recorded` trace that still holds stays. Empty if the bug was not found. */
export function formatBugTrace({ bug, pair: { before }, found }: ExaminedBug, recorded = ""): string {
  if (found === null) return ""
  return (recorded === "" ? null : refreshStoredTrace(bug, before, recorded)) ?? formatFoundTrace(bug, before, found)
}

/** The scenario of a current bug may fix other bugs, so that a search finds only this one. Its trace must do without those fixes. */
function withReleasedRules(bug: Bug, { system, config }: BugScenario): BugScenario {
  const released = ruleChoicesLabelled(system, config, ["unreleased"]).map(({ id, path, values: [value] }) => ({
    text: `${id}=${value}`,
    path,
    value,
  }))
  return buildBugScenario(bug, system, applyOverrides(system, config, released))
}

const parseTrace = (bug: Bug, recorded: string): TraceData => parseText(recorded, bug.id).data as TraceData

function formatWithHeader(bug: Bug, trace: TraceData): string {
  const says = describeTracedBug(bug)
  const header = [says, ...bug.story.map((line, index) => `${index + 1}. ${line}`), `Fixed: ${bug.fix}`]
  const replayWith = `quorate replay traces/bugs/${bug.id}.yaml`
  return `${header.map((line) => `# ${line}\n`).join("")}#\n${traceText({ ...trace, says }, replayWith)}`
}
