// Prints and draws the run of an incident. Usually that is the timeline of its steps. A long run gets only a "digest"
// of each event, which is one line with its net effect.

import { replay } from "../../engine/index.ts"
import { markViolation } from "../../formats/picture/run.ts"
import { type LossStep, shownStepsMax } from "../../formats/trace/timeline.ts"
import { formatWhere } from "../../formats/trace/where.ts"
import type { DrivenState } from "../../incidents/language/vocabulary.ts"
import { describeEnding } from "../../incidents/report/ending-text.ts"
import type { IncidentTrace } from "../../incidents/report/incident-trace.ts"
import {
  formatDigest,
  formatHeading,
  type IncidentViolation,
  selectParts,
} from "../../incidents/report/timeline-parts.ts"
import type { ReportParts } from "../../page/page-report.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatCount, formatNumber, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import type { DrawnTrace, TraceOutputFormat } from "./picture-options.ts"
import type { PageParts } from "./trace-page.ts"
import { formatTraceLines, type TraceDetail } from "./violation-lines.ts"

export const isKafka = ({ system }: Pick<IncidentTrace, "system">): boolean => system.name !== "zookeeper"

/** A run of more than `shownStepsMax` steps does not keep its states. */
const isLong = ({ incident }: IncidentTrace): boolean => incident.states === undefined

/** Refuses the outputs that need every state, before anything is printed. */
export function refuseIfLong(trace: IncidentTrace, wanted: TraceDetail & { form: TraceOutputFormat }): void {
  const { steps, changes, form } = wanted
  const [flag] = Object.entries({ steps, changes, itf: form === "itf" }).find(([, isWanted]) => isWanted) ?? []
  if (flag === undefined || !isLong(trace)) return
  const found = formatNumber(trace.data.steps.length)
  throw new QuorateError(
    "USAGE",
    `--${flag}: expected a run of at most ${formatNumber(shownStepsMax)} steps, found ${found}. Leave out some events or partitions`,
  )
}

export function formatIncidentTimeline(
  trace: IncidentTrace,
  violation: IncidentViolation | undefined,
  shown: TraceDetail,
  io: Io,
): readonly string[] {
  if (!isLong(trace)) return formatTraceLines(selectParts(trace, violation), shown, io)
  const { incident } = trace
  const { bad, faint } = createStyles(io)
  const violating =
    violation && !violation.healing && incident.events.findLast(({ stepsBefore }) => stepsBefore < violation.length)
  const why = `A line shows what an event has changed in the end, because the run has ${formatCount(incident.steps.length, "step")}.`
  return [
    ...incident.events.flatMap((event) =>
      wrapText(formatDigest(event), io.width, event === violating ? `${bad("✗")} ` : "  ", "      "),
    ),
    ...wrapText(why, io.width, "  ").map(faint),
    ...(violation ? describePlace(trace, violation) : []).flatMap((text) => wrapText(text, io.width, "  ", "    ")),
  ]
}

function describePlace({ model, property, incident }: IncidentTrace, { where }: IncidentViolation): readonly string[] {
  const place = model.story?.place?.(incident.last.state, where, property.name) ?? formatWhere(where)
  return place ? [`Where: ${place}`] : []
}

export function drawIncidentTrace(
  trace: IncidentTrace,
  violation: IncidentViolation | undefined,
  caption: Pick<DrawnTrace, "verdict" | "says">,
  describeReport: () => ReportParts,
): DrawnTrace {
  const { system, config, file, property, incident } = trace
  // `selectParts` divides the run into the steps up to the violation and the `later` ones. A long run is drawn without
  // steps, so each of its events gets a digest at position 0.
  const parts = selectParts(trace, violation)
  const events = incident.events.map((event) => ({ after: 0, text: formatDigest(event), standsForStep: false }))
  return {
    ...parts,
    ...(isLong(trace) && { steps: [], later: [], healing: undefined, loop: undefined, events }),
    ...caption,
    system,
    config,
    source: file,
    property: property.name,
    loss: `${incident.lossSteps?.[0]?.record} is lost`,
    ending: describeEnding(incident, isKafka(trace)),
    describePage: () => ({
      ...describeReport(),
      subject: incident.plan.description.about ?? `The events of ${file}`,
      ...(isLong(trace) ? describeLongRun(trace, violation) : describeRun(trace, violation, incident.lossSteps)),
    }),
  }
}

function describeRun(
  trace: IncidentTrace,
  violation: IncidentViolation | undefined,
  losses: readonly LossStep[] = [],
): Required<Pick<PageParts, "losses" | "focus">> {
  // A violation narrows the timeline to its own partition, which would hide a loss in another one.
  const isLossHidden = losses.some(({ partition }) => partition !== null && partition !== violation?.where.partition)
  return { losses, focus: selectParts(trace, isLossHidden ? undefined : violation) }
}

/** A long run has kept no states, so it is replayed for those between its events. */
function describeLongRun(
  trace: IncidentTrace,
  violation: IncidentViolation | undefined,
): Pick<PageParts, "focus" | "byEvent"> {
  const { model, property, incident, data } = trace
  const starts = incident.events.map(({ stepsBefore }) => stepsBefore)
  const states: object[] = []
  for (const [at, end] of [...starts, data.steps.length].entries()) {
    const from = { ...model, initial: states.at(-1) ?? model.initial }
    states.push(replay(from, data.steps.slice(starts[at - 1] ?? 0, end)).states.at(-1) as object)
  }
  const events = incident.events.map((event, at) => ({
    title: formatHeading(event),
    digest: event.digest,
    steps: data.steps.slice(starts[at], starts[at + 1]),
  }))
  const losses = incident
    .listLossSteps(states)
    .filter(({ record }) => incident.ending.lost.some((one) => one.record === record))
  // The number of the event that violates the property, from 1. A stall belongs to the last event.
  const violating =
    violation && (violation.healing ? starts.length : starts.findLastIndex((start) => start < violation.length) + 1)
  const marked =
    violation && markViolation(violating ?? 0, property.name, violation.where, describePlace(trace, violation))
  const withStates = { ...trace, incident: { ...incident, states: states as DrivenState[] } }
  return {
    focus: describeRun(withStates, violation, losses).focus,
    byEvent: { states, events, violation: marked, losses },
  }
}
