import { toStoredForm } from "../../formats/baseline/baseline.ts"
import { drawRun } from "../../formats/picture/run.ts"
import { drawRunByEvent, type RunByEvent } from "../../formats/picture/run-by-event.ts"
import type { Override } from "../../formats/spec/overrides.ts"
import type { LossStep } from "../../formats/trace/timeline.ts"
import type { TimelineFocus } from "../../incidents/report/timeline-focus.ts"
import type { TracePage } from "../../page/page-data.ts"
import { type ReportParts, toPageReport } from "../../page/page-report.ts"
import type { Io } from "../io.ts"
import type { DrawnTrace } from "./picture-options.ts"

/** What a page has beside the diagram of its trace. */
export interface PageParts extends ReportParts {
  /** Default: the property, in a sentence. */
  readonly subject?: string
  readonly losses?: readonly LossStep[] | undefined
  /** The partitions that the page follows. Default: those of the diagram. */
  readonly focus?: TimelineFocus
  /** Set if the run has too many steps to show. */
  readonly byEvent?: RunByEvent
}

/** With this `Io`, each line of a text report is a whole sentence, which the browser wraps. */
export const unwrapped = (io: Io): Io => ({ ...io, width: Number.POSITIVE_INFINITY, hasColour: false })

/** A terminal still shows the command line, but the reader of a page has not seen it. */
export const describeOverrides = (overrides: readonly Override[]): readonly string[] =>
  overrides.length === 0 ? [] : [`Set on the command line: ${overrides.map(({ text }) => text).join(", ")}`]

export function buildTracePage(trace: DrawnTrace): TracePage {
  const { system, config, property, source } = trace
  const parts = trace.describePage()
  const { subject = trace.says, losses, report } = parts
  const focus: TimelineFocus = parts.focus ?? trace
  // `followed` lists the partitions to which the timeline is narrowed. With `model`, a reader can run the model in the
  // page, and `stored` has the keys for a trace that they save there.
  const { where, followed } = focus
  const accepted = report.tolerated.flatMap(({ because, cause }) =>
    because === "accepted" && "loss" in cause ? [[cause.loss, ["affected"]]] : [],
  )
  return {
    kind: "trace",
    title: `${trace.events ? subject : property} · Quorate`,
    subject,
    source,
    report: toPageReport(parts),
    run: parts.byEvent ? drawRunByEvent(focus, parts.byEvent) : drawRun(focus, { ...trace, losses }),
    model: { system: system.name, config, property, where, followed, ...(system.extension && { needsModule: true }) },
    stored: {
      ...toStoredForm(system.name, config),
      ...(accepted.length > 0 && { allowedLosses: Object.fromEntries(accepted) }),
    },
  }
}
