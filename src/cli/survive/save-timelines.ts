import type { SurvivalEvent } from "../../commands/survive/runs/timeline-event.ts"
import { describeLoss } from "../../commands/survive/sentences.ts"
import type { ClusterAnalysis } from "../../commands/survive/survive.ts"
import { type TimelineEnding, timelineToTrace } from "../../commands/survive/timeline-trace.ts"
import { saveTrace } from "../../formats/trace/write.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { wrapText } from "../../support/text.ts"
import type { Io } from "../io.ts"
import { attemptOutput } from "../print/output-files.ts"

interface TitledTimeline {
  readonly title: string
  readonly timeline: readonly SurvivalEvent[] | null
  readonly ending: TimelineEnding
}

function collectTimelines({ title, survival, report }: ClusterAnalysis): readonly TitledTimeline[] {
  const of = title === "" ? "" : `${title}: `
  // The timeline of a violation is the one that the report shows.
  const losses = survival.losses.flatMap(({ kind, topics, timeline }) => {
    const violations = report.violations.filter(({ loss }) => loss === kind)
    return violations.length > 0 ? violations : [{ says: describeLoss(kind, topics), timeline }]
  })
  return [
    ...losses.map(({ says, timeline }): TitledTimeline => ({ title: `${of}${says}`, timeline, ending: "records" })),
    ...survival.requirements.map(
      ({ requires, timeline, broken }): TitledTimeline => ({
        title: `${of}Does not survive ${requires}`,
        timeline,
        ending: broken === "records" ? "records" : "writes",
      }),
    ),
  ]
}

/** Writes each timeline as a trace into a folder. Returns lines with the commands that reproduce them. */
export function saveTimelines(analyses: readonly ClusterAnalysis[], folder: string, io: Io): readonly string[] {
  const { program, width } = io
  const formatReplayCommand = (path: string): string => formatCommandLine(program, "replay", path, "--real")
  const lines = analyses.flatMap(collectTimelines).flatMap(({ title, timeline, ending }) => {
    if (timeline === null) return []
    const trace = timelineToTrace(timeline, ending)
    const path = trace && attemptOutput(folder, io, () => saveTrace(trace, folder, formatReplayCommand))
    if (trace !== undefined && path === undefined) return []
    const command =
      path === undefined
        ? "No trace was saved, because these steps alone violate no property of the model."
        : formatReplayCommand(path)
    return [...wrapText(`${title}:`, width, "  "), `    ${command}`]
  })
  return [
    "",
    lines.length === 0 ? "There is no timeline to save as a trace." : "To reproduce a timeline on real servers:",
    ...lines,
  ]
}
