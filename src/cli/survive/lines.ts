import { type Cluster, modelledMost } from "../../commands/survive/cluster.ts"
import { someFail } from "../../commands/survive/failures.ts"
import { kindNames, mainKindOf } from "../../commands/survive/layout.ts"
import type { Loss } from "../../commands/survive/losses.ts"
import type { Row } from "../../commands/survive/rows.ts"
import type { Answer } from "../../commands/survive/survive.ts"
import { verdictOn } from "../../commands/survive/verdict.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { type Io, paintFor } from "../io.ts"
import { adviceLines } from "./advice.ts"
import { atRiskLines } from "./at-risk.ts"
import { downtimeTexts } from "./downtime.ts"
import { assumedLines, noteLines, readingLines } from "./reading.ts"
import { releaseTexts } from "./release.ts"
import { hasOrders, lossLines, requirementLines, requirementStory, wasSearched } from "./stories.ts"
import { failureTable, isUnavoidable } from "./table.ts"
import { describe, explanations, otherTables, otherTitle } from "./text.ts"

/** The first line breaks between its parts only. */
const titleLines = (title: string, width: number): readonly string[] =>
  wrapText(title.replaceAll(/(?<!·) /g, "\0"), width, "", "  ").map((line) => line.replaceAll("\0", " "))

const staging = "--trace-dir DIR saves each timeline as a trace, to reproduce on real servers with replay --real."

const tablesShown = 3

const paragraph = (lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : ["", ...lines])
const sentence = (text: string, io: Io): readonly string[] => wrapText(text, io.width, "", "  ")

/** What a cluster survives. The verdicts and the advice come first. Without a requirement, the verdict is on any one server. */
export function surviveLines(answer: Answer, showsAll: boolean, io: Io): readonly string[] {
  const { survival, reading } = answer
  const { atRisk, requirements, advice } = survival
  const kind = mainKindOf(answer.layout)
  const verdicts =
    requirements.length > 0 ? requirements : [verdictOn(answer, `any ${kindNames[kind]}`, someFail(kind, 1))]
  return [
    ...titleLines(describe(answer), io.width).map(paintFor(io).strong),
    ...paragraph(verdicts.flatMap((one) => requirementLines(one, answer, showsAll, io))),
    ...paragraph(advice === null ? [] : adviceLines(advice, survival, io)),
    ...paragraph(requirements.flatMap((one) => requirementStory(one, survival, io))),
    ...tableLines(answer, showsAll, io),
    ...atRiskLines(atRisk, showsAll, io),
    ...paragraph(lossesLines(answer, showsAll, io)),
    ...paragraph(downtimeTexts(survival, showsAll, io.program).flatMap((text) => sentence(text, io))),
    ...paragraph(releaseTexts(survival, io.program).flatMap((text) => sentence(text, io))),
    ...paragraph(readingLines(reading, showsAll, io)),
  ]
}

function tableLines(answer: Answer, showsAll: boolean, io: Io): readonly string[] {
  const {
    survival: { system, cluster, rows },
    reading,
  } = answer
  const table = (all: readonly Row[], copies: number): readonly string[] => {
    const shown = all.filter(({ fails }) => showsAll || !isUnavoidable(fails))
    return shown.length === 0 ? [] : failureTable(shown, copies, io, system)
  }
  const others = otherTables(answer)
  const isShort = !showsAll && others.length > tablesShown
  return [
    ...paragraph(table(rows, cluster.replicationFactor)),
    ...paragraph([
      ...explanations(answer).flatMap((text) => sentence(text, io)),
      // Without files, the first line says it all.
      ...(reading.taken.length === 0 ? [] : assumedLines(reading, io)),
      ...noteLines(reading, showsAll, io),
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
            ...sentence(otherTitle(other, cluster), io),
            ...table(other.rows, other.cluster.replicationFactor),
          ]),
        )),
  ]
}

/** Every cluster loses a record if enough brokers fail before a disk does. Here the disk alone is enough, or no disk is needed. */
const isTelling = ({ kind, story }: Loss): boolean => kind === "failures" || (story?.length ?? 0) <= 3

function lossesLines(answer: Answer, showsAll: boolean, io: Io): readonly string[] {
  const { system, losses } = answer.survival
  if (system === "zookeeper") return showsAll ? overlapLines(answer, io) : []
  const shown = losses.filter((loss) => wasSearched(loss) && (showsAll || hasOrders(loss)))
  const lines = shown.flatMap((loss) => lossLines(loss, answer, showsAll || isTelling(loss), io))
  const more =
    "--all adds the steps of each data loss, the risks that every cluster has (a power failure, acks=1, a broker cut off from clients), and a command that checks overlapping failures."
  if (!showsAll) return [...lines, ...sentence(more, io)]
  return [
    ...lines,
    ...(losses.some(({ story }) => story !== null) ? sentence(staging, io) : []),
    "",
    ...overlapLines(answer, io),
  ]
}

const overlapLines = ({ survival }: Answer, io: Io): readonly string[] => [
  "These results assume that the cluster settles after each event. To check overlapping failures:",
  `  ${fullSearch(io.program, survival.cluster)}`,
]

/** The command that searches for events that overlap, in the same cluster. */
function fullSearch(program: string, cluster: Cluster): string {
  const { brokers, replicationFactor, minInsyncReplicas, uncleanElection, metadata, profiles } = cluster
  if (brokers === 0 && metadata.kind === "zookeeper") {
    const { servers, groups, weights } = metadata
    const own = Object.entries({ groups, weights, profile: profiles?.zookeeper }).flatMap(([name, value]) =>
      value === undefined ? [] : ["--set", `zookeeper.${name}=${JSON.stringify(value)}`],
    )
    return formatCommandLine(program, "check", "ensemble", "--set", `servers=${servers}`, ...own)
  }
  const topic = `{partitions: 1, replicationFactor: ${Math.min(replicationFactor, brokers, modelledMost)}, minInsyncReplicas: ${Math.min(minInsyncReplicas, modelledMost)}}`
  const settings = [
    `kafka.brokers=${Math.min(brokers, modelledMost)}`,
    `kafka.topics={orders: ${topic}}`,
    `kafka.uncleanElection=${uncleanElection ? "on" : "off"}`,
    ...(profiles?.kafka === undefined ? [] : [`kafka.profile=${profiles.kafka}`]),
    "budgets.brokerCrashes=3",
    ...(metadata.kind === "zookeeper" ? [`zookeeper.servers=${metadata.servers}`] : []),
  ]
  const scenario = metadata.kind === "zookeeper" ? "smallest" : "usual-faults-kraft"
  const engine = metadata.kind === "zookeeper" ? [] : ["--engine", "exhaustive"]
  return formatCommandLine(
    program,
    "check",
    scenario,
    ...engine,
    "--budget",
    "10m",
    ...settings.flatMap((one) => ["--set", one]),
  )
}
