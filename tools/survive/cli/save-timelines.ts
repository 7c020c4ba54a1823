import { createHash } from "node:crypto"
import { mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { Document, visit } from "yaml"
import type { Io } from "../../../src/cli/io.ts"
import { attemptOutput } from "../../../src/cli/print/output-files.ts"
import type { SurvivalEvent } from "../../../src/commands/survive/runs/timeline-event.ts"
import { describeLoss } from "../../../src/commands/survive/sentences.ts"
import type { ClusterAnalysis } from "../../../src/commands/survive/survive.ts"
import { listCheckedVerdicts } from "../../../src/commands/survive/verdict.ts"
import { saveTrace } from "../../../src/formats/trace/write.ts"
import { formatCommandLine } from "../../../src/support/command-line.ts"
import { wrapText } from "../../../src/support/text.ts"
import { chooseCommand, type TimelineEnding, timelineToIncident, timelineToTrace } from "../timeline-trace.ts"

interface TitledTimeline {
  readonly title: string
  readonly timeline: readonly SurvivalEvent[] | null
  readonly ending: TimelineEnding
}

function collectTimelines(analysis: ClusterAnalysis): readonly TitledTimeline[] {
  const { title, survival, report } = analysis
  const of = title === "" ? "" : `${title}: `
  // If a loss has caused violations, their timelines are saved in place of its own, because those are the ones that the
  // report shows.
  const losses = survival.losses.flatMap(({ kind, topics, timeline }) => {
    const violations = report.violations.filter(({ loss }) => loss === kind)
    return violations.length > 0 ? violations : [{ says: describeLoss(kind, topics), timeline }]
  })
  return [
    ...losses.map(({ says, timeline }): TitledTimeline => ({ title: `${of}${says}`, timeline, ending: "records" })),
    ...listCheckedVerdicts(analysis, survival.requirements).map(
      ({ requires, timeline, broken }): TitledTimeline => ({
        title: `${of}Does not survive ${requires}`,
        timeline,
        ending: broken === "records" ? "records" : "writes",
      }),
    ),
  ]
}

/** Writes each timeline as an incident and as a trace into a folder. Returns lines with the commands that reproduce them. */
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
    const incident = attemptOutput(folder, io, () => saveIncident(timeline, title, ending, folder))
    const commands = [
      ...(incident === undefined ? [] : [formatCommandLine(program, chooseCommand(timeline, ending), incident)]),
      command,
    ]
    return [...wrapText(`${title}:`, width, "  "), ...commands.map((line) => `    ${line}`)]
  })
  return [
    "",
    lines.length === 0
      ? "There is no timeline to save as a trace."
      : "To see a timeline step by step, or to reproduce it on real servers:",
    ...lines,
  ]
}

function saveIncident(timeline: readonly SurvivalEvent[], title: string, ending: TimelineEnding, folder: string) {
  const data = timelineToIncident(timeline, ending, title)
  if (data === undefined) return undefined
  const document = new Document(data, { aliasDuplicateObjects: false })
  // Each event has a line, and shorter lists stand in brackets.
  visit(document, {
    Seq(_, list) {
      list.flow = list !== document.get("events")
    },
  })
  const text = document.toString({ flowCollectionPadding: false, lineWidth: 0 })
  const path = join(folder, `incident-${createHash("sha256").update(text).digest("hex").slice(0, 8)}.yaml`)
  mkdirSync(folder, { recursive: true })
  writeFileSync(path, text)
  return path
}
