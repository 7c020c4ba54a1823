import type { Bug } from "../../formats/spec/bugs.ts"
import { override } from "../../formats/spec/overrides.ts"
import { baselineFor, completed, valuesOf } from "../../formats/trace/baseline.ts"
import { judgeTrace } from "../../formats/trace/judge.ts"
import { laterChoices } from "../../formats/trace/later-choices.ts"
import { newestBaseline, type TraceData } from "../../formats/trace/trace.ts"
import { traceOf, withChanges } from "../../formats/trace/violation.ts"
import { traceText } from "../../formats/trace/write.ts"
import { partAt } from "../../support/validate.ts"
import { parseText } from "../../support/yaml/document.ts"
import type { Examined } from "./examine.ts"
import { type Side, sideOf } from "./pair.ts"

/** The text of the trace file of a bug: its story, and the trace that a search found. */
export const foundTraceText = (bug: Bug, side: Side, { report, violation }: NonNullable<Examined["found"]>): string =>
  textOf(bug, traceOf({ ...side, file: undefined, properties: [side.property] }, report, violation))

/**
 * The recorded text of a bug's trace, written again without a search: the same steps, and what each of them changes now. Null if
 * they are no longer a shortest way to the bug.
 */
export function bugTraceAgain(bug: Bug, { system, config, model, property }: Side, recorded: string): string | null {
  const old = dataOf(bug, recorded)
  const { steps, healing = [], loop = [] } = old
  const all = withChanges(model, [...steps, ...healing, ...loop])
  const healed = steps.length + healing.length
  if (steps.length !== bug.length || all.length < healed + loop.length) return null
  const data = {
    ...old,
    property: property.name,
    model: system.name,
    baseline: baselineFor(system.name, config),
    config: config as TraceData["config"],
    steps: all.slice(0, steps.length),
    ...(old.healing === undefined ? {} : { healing: all.slice(steps.length, healed) }),
    ...(old.loop === undefined ? {} : { loop: all.slice(healed) }),
  }
  const judgement = judgeTrace({ file: bug.id, data, system, config, notes: [], model, property, overrides: [] })
  return judgement.kind === "violated" && judgement.step === steps.length ? textOf(bug, data) : null
}

/**
 * The text of a bug's trace, with as few changes as possible. The trace keeps the former values of choices that were added after it, if its steps lead
 * to the bug with and without them.
 */
export function keptTraceText(bug: Bug, side: Side, recorded: string): string | null {
  const again = bugTraceAgain(bug, side, recorded)
  if (again === null || again === recorded) return again
  const { system, config } = side
  const old = completed(dataOf(bug, recorded).config, valuesOf(newestBaseline, system.name, config))
  const former = laterChoices(system)
    .filter(({ path, values, before }) => partAt(old, path) === before && partAt(config, path) === values[0])
    .map(({ id, path, before }) => ({ text: `${id}=${before}`, path, value: before }))
  return bugTraceAgain(bug, sideOf(bug, system, override(system, config, former)), recorded) ?? again
}

/** The text of the trace file of an examined bug. A `recorded` trace that still holds stays. Empty if the bug was not found. */
export function bugTraceText({ bug, pair: { before }, found }: Examined, recorded = ""): string {
  if (found === null) return ""
  return (recorded === "" ? null : keptTraceText(bug, before, recorded)) ?? foundTraceText(bug, before, found)
}

const dataOf = (bug: Bug, recorded: string): TraceData => parseText(recorded, bug.id).data as TraceData

function textOf(bug: Bug, trace: TraceData): string {
  const says = `${bug.id}: ${bug.says}`
  const story = [says, ...bug.story.map((line, index) => `${index + 1}. ${line}`), `Fixed: ${bug.fix}`]
  const replayWith = `quorate replay traces/bugs/${bug.id}.yaml`
  return `${story.map((line) => `# ${line}\n`).join("")}#\n${traceText({ ...trace, says }, replayWith)}`
}
