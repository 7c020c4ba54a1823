import type { Answer } from "../../survive/survive.ts"
import { wrapped } from "../../trace/text.ts"
import { type Io, paintFor } from "../io.ts"
import { adviceLines } from "./advice.ts"
import { atRiskLines } from "./at-risk.ts"
import { assumedLines, noteLines, readingLines } from "./reading.ts"
import { fullSearch } from "./search.ts"
import { lossLines, requirementLines, wasSearched } from "./stories.ts"
import { failureTable } from "./table.ts"
import { describe, explanations, otherTables, otherTitle } from "./text.ts"

/** The first line breaks between its parts only. */
const titleLines = (title: string, width: number): readonly string[] =>
  wrapped(title.replaceAll(/(?<!·) /g, "\0"), width, "", "  ").map((line) => line.replaceAll("\0", " "))

const staging = "--trace-dir DIR writes each story as a trace, which replay --real stages on real servers."

/** What a cluster survives. The table comes first, and the verdict on each requirement last. */
export function surviveLines(answer: Answer, showsAll: boolean, io: Io): readonly string[] {
  const { survival, reading } = answer
  const { cluster, rows, losses, events, atRisk, requirements, advice } = survival
  const paragraph = (lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : ["", ...lines])
  const sentence = (text: string): readonly string[] => wrapped(text, io.width, "", "  ")
  return [
    ...titleLines(describe(answer), io.width).map(paintFor(io).strong),
    "",
    ...failureTable(rows, cluster.replicationFactor, io),
    ...paragraph([
      ...explanations(answer).flatMap(sentence),
      // Without files, the first line says it all.
      ...(reading.taken.length === 0 ? [] : assumedLines(reading, io)),
      ...noteLines(reading, showsAll, io),
    ]),
    ...otherTables(answer).flatMap((other) =>
      paragraph([
        ...sentence(otherTitle(other, cluster)),
        ...(other.rows.length === 0 ? [] : failureTable(other.rows, other.cluster.replicationFactor, io)),
      ]),
    ),
    ...atRiskLines(atRisk, showsAll, io),
    ...paragraph(losses.filter(wasSearched).flatMap((loss) => lossLines(loss, events, io))),
    ...(losses.some(({ story }) => story !== null) ? sentence(staging) : []),
    "",
    "Between two events the cluster comes to rest, so this is no proof for events that overlap. To search for those:",
    `  ${fullSearch(io.program, cluster)}`,
    ...paragraph(advice === null ? [] : adviceLines(advice, survival, io)),
    ...paragraph(readingLines(reading, showsAll, io)),
    ...paragraph(requirements.flatMap((one) => requirementLines(one, reading, showsAll, io))),
  ]
}
