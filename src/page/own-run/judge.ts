/**
 * Turns a reader's run into a trace, and gets its report from the code of `quorate replay`. So the saved file has the
 * verdict of the page. A trace names one property. To find it, all properties are checked as they are in an incident.
 */
import { judgeReplay, type Replay } from "../../commands/replay/replay.ts"
import {
  isNotice,
  type Model,
  noDeadlockIn,
  type Property,
  replay,
  type Step,
  type Violation,
} from "../../engine/index.ts"
import { listGuaranteedProperties } from "../../formats/spec/known-bugs.ts"
import { propertiesByName, type System } from "../../formats/spec/system.ts"
import { formatName } from "../../formats/stored/formats.ts"
import { healingMax } from "../../formats/trace/timeline.ts"
import type { TraceData } from "../../formats/trace/trace.ts"
import * as incidents from "../../incidents/index.ts"
import { RunJudge } from "../../incidents/judge/run-judge.ts"
import type { DrivenState } from "../../incidents/language/vocabulary.ts"
import { drivenModelNames } from "../../incidents/model-names.ts"
import { createDocument } from "../../support/yaml/document.ts"
import type { TracePage } from "../page-data.ts"

export interface PageModel {
  readonly system: System
  readonly model: Model<object>
  readonly page: Pick<TracePage, "model" | "stored">
}

export interface JudgedRun {
  readonly trace: TraceData
  readonly replayed: Replay
  /** The names of the properties that were checked, and of those that are violated. */
  readonly checked: readonly string[]
  readonly violated: readonly string[]
}

/** The steps must be possible. Liveness is checked only if faults and users `haveStopped`. */
export function judgeOwnRun(on: PageModel, steps: readonly Step[], haveStopped: boolean): JudgedRun {
  const { model, page } = on
  const properties = listProperties(on)
  const states = replay(model, steps).states as readonly DrivenState[]
  const judge = new RunJudge(properties, states[0] as object)
  for (const [at, step] of steps.entries()) judge.see(states[at] as object, states[at + 1] as object, step)
  // `finish` takes the end of an incident, for which this stands in. Its empty list stands for the lost records.
  const end = { setup: { model: model as Model<DrivenState> }, state: states.at(-1) as DrivenState, count: 0 }
  const { violations, checked } = judge.finish(end, steps, [], haveStopped)

  const invariants = properties.filter(({ kind }) => kind === "always" || kind === "alwaysNext")
  // A trace must name a property even if none is violated. It gets the page's own if that is an invariant, or else the first invariant.
  const usual = invariants.find(({ name }) => name === page.model.property) ?? invariants[0]
  const [first = { property: usual?.name ?? page.model.property }, ...others] = violations
  // The page's file may accept the loss behind one violation, and not that behind another. So each is tried until the verdict is a
  // violation.
  let judged = replayAs(on, steps, first)
  for (const other of others) if (judged.replayed.report.verdict !== "violated") judged = replayAs(on, steps, other)
  return { ...judged, checked, violated: violations.map(({ property }) => property) }
}

/** The property of the page, and those that an incident checks. */
function listProperties({ system, page }: PageModel): readonly Property<object>[] {
  const { config, property } = page.model
  const own = propertiesByName(system, config).filter(({ name }) => name === property)
  const others = listGuaranteedProperties([], system, config).filter(({ name }) => name !== property)
  return [...own, ...others].filter((one) => !isNotice(one))
}

function replayAs(
  { system, model, page }: PageModel,
  steps: readonly Step[],
  { property: name, healing, unsettledAfter }: Pick<Violation, "property" | "healing" | "unsettledAfter">,
): Pick<JudgedRun, "trace" | "replayed"> {
  const { config } = page.model
  const property = propertiesByName(system, config).find((one) => one.name === name) ?? noDeadlockIn(model)
  // A system that never settles has thousands of healing steps, of which the trace keeps the first.
  const kept = unsettledAfter === undefined ? healing : healing?.slice(0, healingMax)
  const trace = {
    format: formatName("trace"),
    property: property.name,
    model: system.name,
    ...page.stored,
    found: { by: "hand" },
    steps,
    ...(kept && { healing: kept.map(({ action, choice }) => ({ action, choice })) }),
  } as TraceData
  const file = `${property.name}.yaml`
  const hasEvents = drivenModelNames.some((one) => one === system.name)
  const loaded = { file, data: trace, system, config, notes: [], model, property, overrides: [] }
  // This is the trace as `replay` would load it from a file. A model with events also gets the module `incidents`, which finds the
  // losses and their causes.
  const candidate = { document: createDocument(trace, file), trace: { ...loaded, ...(hasEvents && { incidents }) } }
  return { trace, replayed: judgeReplay([candidate], { systems: [system], overrides: [], root: "" }) }
}
