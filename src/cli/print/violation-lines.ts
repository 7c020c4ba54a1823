import type { Model } from "../../engine/index.ts"
import { inFull } from "../../formats/trace/changes.ts"
import { formatStepLines } from "../../formats/trace/steps.ts"
import { buildTimeline, type TraceParts } from "../../formats/trace/timeline.ts"
import { formatTimeline, formatWhereAndWhy, type TimelineStyle } from "../../formats/trace/timeline-table.ts"
import { withChanges } from "../../formats/trace/violation.ts"
import { formatWhere } from "../../formats/trace/where.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"

/** How much of a trace is printed beside its timeline: every step by name, or with all that it changed. */
export interface TraceDetail {
  readonly steps: boolean
  readonly changes: boolean
}

export const timelineOnly: TraceDetail = { steps: false, changes: false }

/** Options of every command that prints a trace. */
export const traceOptions = { steps: { type: "boolean" }, changes: { type: "boolean" } } as const

/** The values of these options. */
export const parseTraceDetail = ({
  steps = false,
  changes = false,
}: {
  readonly steps?: boolean | undefined
  readonly changes?: boolean | undefined
}): TraceDetail => ({ steps, changes })

/** A trace to be printed. */
export interface PrintedTrace extends TraceParts {
  readonly model: Model<object>
  /** Of a healing that was cut: after how many steps. */
  readonly unsettledAfter?: number | undefined
  /** Whether the property is still violated: a trace may be fixed by now. */
  readonly isBroken: boolean
  readonly stepOfLoss?: TimelineStyle["stepOfLoss"]
}

/** The timeline of a trace, where it violates its property, and as much of its steps as was asked for. */
export function formatTraceLines(trace: PrintedTrace, shown: TraceDetail, io: Io): readonly string[] {
  // Only an incident has `events`, which are the headings of its timeline. `stepOfLoss` is the step that loses a
  // record.
  const { model, unsettledAfter, where, isBroken, events, stepOfLoss } = trace
  const emphasis = createStyles(io)
  const timeline = buildTimeline(model, trace)
  const { legend } = timeline
  const place = shown.changes ? formatWhere(where, { isWhole: true }) : timeline.place
  return [
    ...formatTimeline(timeline, {
      width: io.width,
      emphasis,
      isBroken,
      unsettledAfter,
      ...(events && { stepOfLoss, legend }),
    }),
    ...(legend === undefined || events ? [] : wrapText(legend, io.width, "  ").map(emphasis.faint)),
    ...(isBroken ? formatWhereAndWhy({ ...timeline, place }, io.width) : []),
    ...(shown.steps || shown.changes ? formatEveryStep(trace, shown, io) : []),
  ]
}

function formatEveryStep(
  { model, steps, healing = [], loop = [], later = [] }: PrintedTrace,
  { changes }: TraceDetail,
  io: Io,
) {
  const { strong, faint } = createStyles(io)
  // `withChanges` replays the steps, and notes in each what it changes in the state. `later` are the steps of an
  // incident that follow the violation.
  const all = withChanges(model, [...steps, ...healing, ...loop, ...later], inFull)
  const shown = changes ? all : all.map(({ action, choice }) => ({ action, choice }))
  const part = (title: string, from: number, count: number): readonly string[] =>
    count === 0
      ? []
      : [
          "",
          strong(`${title}${formatCount(count, "step")}`),
          ...formatStepLines(shown.slice(from, from + count), { from: from + 1, faint }),
        ]
  return [
    ...part("Step by step: ", 0, steps.length),
    ...part("After faults have stopped: ", steps.length, healing.length),
    ...part("Repeats forever: ", steps.length + healing.length, loop.length),
    ...part("After the violation: ", all.length - later.length, later.length),
  ]
}
