import type { FailureRow } from "../../commands/survive/rows.ts"
import type { ClusterAnalysis } from "../../commands/survive/survive.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { formatAdviceLines } from "./advice.ts"
import { formatAtRiskLines } from "./at-risk.ts"
import { describeDowntime } from "./downtime.ts"
import { formatAssumedLines, formatInputSummary, formatNoteLines } from "./input-summary.ts"
import { describeRelease } from "./release.ts"
import { formatFailureTable, isUnavoidable } from "./table.ts"
import { describeCluster, explainTable, formatOtherTitle, otherTables } from "./text.ts"
import { formatTimeline } from "./timeline.ts"
import {
  describeBoundsOfPass,
  describeVerdict,
  listLossStatements,
  listVerdictStatements,
  type Statement,
  searchesAllOrders,
} from "./verdicts.ts"

/** The title breaks only between its parts, so the spaces within a part are hidden from `wrapText` as zero bytes. */
const formatTitleLines = (title: string, width: number): readonly string[] =>
  wrapText(title.replaceAll(/(?<!·) /g, "\0"), width, "", "  ").map((line) => line.replaceAll("\0", " "))

const reproduceHint = "--trace-dir DIR saves each timeline as an incident and a trace, for replay and replay --real."

const tablesShown = 3

const paragraph = (lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : ["", ...lines])
const sentence = (text: string, io: Io): readonly string[] => wrapText(text, io.width, "", "  ")

/** The verdict, and then what each cluster survives. */
export const formatSurviveReport = (all: readonly ClusterAnalysis[], showsAll: boolean, io: Io): readonly string[] => [
  ...sentence(describeVerdict(all), io).map(createStyles(io).strong),
  ...all.flatMap((one) => paragraph(formatCluster(one, showsAll, io))),
]

/** Only the verdict, and what fails it or leaves it open. */
export const formatVerdictLines = (all: readonly ClusterAnalysis[], io: Io): readonly string[] => [
  ...sentence(describeVerdict(all), io).map(createStyles(io).strong),
  ...all.flatMap((one) =>
    listVerdictStatements(one, io.program)
      .filter(({ mark }) => mark !== "✓")
      .flatMap((statement) => formatStatement(statement, false, one, io)),
  ),
]

function formatStatement(
  statement: Statement,
  showsTimeline: boolean,
  { survival }: ClusterAnalysis,
  io: Io,
): readonly string[] {
  const { mark, says, remedies, timeline, ending } = statement
  const { good, bad } = createStyles(io)
  const styled = { "✓": good(mark), "✗": bad(mark), "?": bad(mark), "-": mark }[mark]
  const steps = showsTimeline && timeline !== null ? formatTimeline(timeline, ending, survival, io) : []
  return [
    ...sentence(`${styled} ${says}${steps.length === 0 ? "" : ":"}`, io),
    ...steps,
    ...remedies.flatMap((text) => wrapText(text, io.width, "  ", "    ")),
  ]
}

/** What decides the verdict comes first, and then the advice. */
function formatCluster(analysis: ClusterAnalysis, showsAll: boolean, io: Io): readonly string[] {
  const { survival, reading } = analysis
  const { atRisk, requirements, advice } = survival
  const statements = listVerdictStatements(analysis, io.program, showsAll ? Number.POSITIVE_INFINITY : 3)
  const counterexamples = statements.flatMap(({ requires, timeline, ending }) =>
    requirements.length > 0 && timeline?.length
      ? [`Counterexample for "${requires}":`, ...formatTimeline(timeline, ending, survival, io)]
      : [],
  )
  return [
    ...formatTitleLines(describeCluster(analysis), io.width).map(createStyles(io).strong),
    ...paragraph(statements.flatMap((one) => formatStatement(one, one.requires === undefined, analysis, io))),
    ...describeBoundsOfPass(analysis).flatMap((text) => sentence(text, io)),
    ...paragraph(advice === null ? [] : formatAdviceLines(advice, survival, io)),
    ...paragraph(counterexamples),
    ...formatTableLines(analysis, showsAll, io),
    ...formatAtRiskLines(atRisk, showsAll, io),
    ...paragraph(formatLossesLines(analysis, showsAll, io)),
    ...paragraph(describeDowntime(survival, showsAll, io.program).flatMap((text) => sentence(text, io))),
    ...paragraph(describeRelease(survival, io.program).flatMap((text) => sentence(text, io))),
    ...paragraph(formatInputSummary(reading, showsAll, io)),
  ]
}

function formatTableLines(analysis: ClusterAnalysis, showsAll: boolean, io: Io): readonly string[] {
  const {
    survival: { system, cluster, rows },
    reading,
  } = analysis
  const table = (all: readonly FailureRow[], replicas: number): readonly string[] => {
    const shown = all.filter(({ fails }) => showsAll || !isUnavoidable(fails))
    return shown.length === 0 ? [] : formatFailureTable(shown, replicas, io, system)
  }
  const others = otherTables(analysis)
  const isShort = !showsAll && others.length > tablesShown
  return [
    ...paragraph(table(rows, cluster.replicationFactor)),
    ...paragraph([
      ...explainTable(analysis).flatMap((text) => sentence(text, io)),
      // Without files, the title says it all.
      ...(reading.taken.length === 0 ? [] : formatAssumedLines(reading, io)),
      ...formatNoteLines(reading, showsAll, io),
    ]),
    ...(isShort
      ? paragraph(
          sentence(
            `The verdict also covers ${formatCount(others.length, "other topic configuration")}; --all prints their tables.`,
            io,
          ),
        )
      : others.flatMap((other) =>
          paragraph([
            ...sentence(formatOtherTitle(other, cluster), io),
            ...table(other.rows, other.cluster.replicationFactor),
          ]),
        )),
  ]
}

function formatLossesLines(analysis: ClusterAnalysis, showsAll: boolean, io: Io): readonly string[] {
  const { system, losses } = analysis.survival
  if (system === "zookeeper") return showsAll ? formatOverlapLines(analysis, io) : []
  const shown = listLossStatements(analysis).filter(({ loss }) => showsAll || searchesAllOrders(loss))
  const lines = shown.flatMap((one) => formatStatement(one, showsAll, analysis, io))
  const more =
    "--all adds the steps of each data loss, the risks that every cluster has (a power failure, acks=1, a broker cut off from clients), and a command that checks overlapping failures."
  if (!showsAll) return [...lines, ...sentence(more, io)]
  return [
    ...lines,
    ...(losses.some(({ timeline }) => timeline !== null) ? sentence(reproduceHint, io) : []),
    "",
    ...formatOverlapLines(analysis, io),
  ]
}

/** `check` takes the same files. A cluster that options describe needs a scenario. */
const formatOverlapLines = ({ files }: ClusterAnalysis, io: Io): readonly string[] => [
  "These results assume that the cluster settles after each event. To check overlapping failures:",
  files === undefined
    ? `  ${io.program} check FILE, with the cluster's files or a scenario that describes it`
    : `  ${formatCommandLine(io.program, "check", ...files)}`,
]
