import type { LossResult } from "../../commands/survive/losses.ts"
import type { FailureRow } from "../../commands/survive/rows.ts"
import type { ClusterAnalysis } from "../../commands/survive/survive.ts"
import { decideDefaultRequirement } from "../../commands/survive/verdict.ts"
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
import {
  formatCounterexample,
  formatLossLines,
  formatRequirementLines,
  searchesAllOrders,
  wasSearched,
} from "./verdicts.ts"

/** The first line breaks between its parts only. */
const formatTitleLines = (title: string, width: number): readonly string[] =>
  wrapText(title.replaceAll(/(?<!·) /g, "\0"), width, "", "  ").map((line) => line.replaceAll("\0", " "))

const reproduceHint = "--trace-dir DIR saves each timeline as a trace, to reproduce on real servers with replay --real."

const tablesShown = 3

const paragraph = (lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : ["", ...lines])
const sentence = (text: string, io: Io): readonly string[] => wrapText(text, io.width, "", "  ")

/** What a cluster survives. The verdicts and the advice come first. Without a requirement, the verdict is on any one server. */
export function formatSurviveReport(analysis: ClusterAnalysis, showsAll: boolean, io: Io): readonly string[] {
  const { survival, reading } = analysis
  const { atRisk, requirements, advice } = survival
  const verdicts = requirements.length > 0 ? requirements : [decideDefaultRequirement(analysis)]
  return [
    ...formatTitleLines(describeCluster(analysis), io.width).map(createStyles(io).strong),
    ...paragraph(verdicts.flatMap((one) => formatRequirementLines(one, analysis, showsAll, io))),
    ...paragraph(advice === null ? [] : formatAdviceLines(advice, survival, io)),
    ...paragraph(requirements.flatMap((one) => formatCounterexample(one, survival, io))),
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
      // Without files, the first line says it all.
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

/**
 * Whether the short report shows the timeline of a loss. Every cluster loses a record if enough brokers fail before a
 * disk does. So it is shown only if no disk is lost (`failures`), or if the timeline is so short that the disk alone is
 * enough.
 */
const isNoteworthy = ({ kind, story }: LossResult): boolean => kind === "failures" || (story?.length ?? 0) <= 3

function formatLossesLines(analysis: ClusterAnalysis, showsAll: boolean, io: Io): readonly string[] {
  const { system, losses } = analysis.survival
  if (system === "zookeeper") return showsAll ? formatOverlapLines(analysis, io) : []
  const shown = losses.filter((loss) => wasSearched(loss) && (showsAll || searchesAllOrders(loss)))
  const lines = shown.flatMap((loss) => formatLossLines(loss, analysis, showsAll || isNoteworthy(loss), io))
  const more =
    "--all adds the steps of each data loss, the risks that every cluster has (a power failure, acks=1, a broker cut off from clients), and a command that checks overlapping failures."
  if (!showsAll) return [...lines, ...sentence(more, io)]
  return [
    ...lines,
    ...(losses.some(({ story }) => story !== null) ? sentence(reproduceHint, io) : []),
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
