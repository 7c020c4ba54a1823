import type { SurvivalEvent } from "../../commands/survive/runs/timeline-event.ts"
import type { ClusterAnalysis } from "../../commands/survive/survive.ts"
import { type TimelineEnding, timelineToTrace } from "../../commands/survive/timeline-trace.ts"
import { saveTrace } from "../../formats/trace/write.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { wrapText } from "../../support/text.ts"
import type { Io } from "../io.ts"
import { describeLoss } from "./verdicts.ts"

interface TitledTimeline {
  readonly title: string
  readonly story: readonly SurvivalEvent[] | null
  readonly ending: TimelineEnding
}

function collectTimelines(analysis: ClusterAnalysis): readonly TitledTimeline[] {
  const {
    title,
    survival: { losses, requirements },
  } = analysis
  const of = title === "" ? "" : `${title}: `
  return [
    ...losses.map(
      (loss): TitledTimeline => ({
        title: `${of}${describeLoss(loss, analysis)}`,
        story: loss.story,
        ending: "records",
      }),
    ),
    ...requirements.map(
      ({ requires, story, broken }): TitledTimeline => ({
        title: `${of}Does not survive ${requires}`,
        story,
        ending: broken === "records" ? "records" : "writes",
      }),
    ),
  ]
}

/** Writes each timeline as a trace into a folder. Returns lines with the commands that reproduce them. */
export function saveTimelines(
  analyses: readonly ClusterAnalysis[],
  folder: string,
  { program, width }: Io,
): readonly string[] {
  const formatReplayCommand = (path: string): string => formatCommandLine(program, "replay", path, "--real")
  const lines = analyses.flatMap(collectTimelines).flatMap(({ title, story, ending }) => {
    if (story === null) return []
    const trace = timelineToTrace(story, ending)
    const command =
      trace === undefined
        ? "No trace was saved, because these steps alone violate no property of the model."
        : formatReplayCommand(saveTrace(trace, folder, formatReplayCommand))
    return [...wrapText(`${title}:`, width, "  "), `    ${command}`]
  })
  return [
    "",
    lines.length === 0 ? "There is no timeline to save as a trace." : "To reproduce a timeline on real servers:",
    ...lines,
  ]
}
