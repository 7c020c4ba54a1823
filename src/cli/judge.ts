import { QuorateError } from "../errors.ts"
import { judgeHistory } from "../judge/judge-history.ts"
import type { History } from "../judge/read/history.ts"
import { historyFormats, historyInFile } from "../judge/read/history-file.ts"
import type { HistoryReport } from "../judge/report.ts"
import { duration, oneOf, parse } from "./arguments.ts"
import type { Context } from "./context.ts"
import { exitCodes, worst } from "./exit.ts"
import { judgeHelp } from "./help.ts"
import { historyPage } from "./history-page.ts"
import { judgeLines } from "./judge-lines.ts"
import { pageFile, writePages } from "./page-file.ts"

/** `quorate judge HISTORY…`: whether a correct system could have given the answers that clients recorded. */
export function judge(args: readonly string[], { io, help }: Context): number {
  const { values, positionals } = parse("judge", args, {
    budget: { type: "string" },
    format: { type: "string" },
    witness: { type: "boolean" },
    html: { type: "string" },
  })
  if (values.help === true) return help(judgeHelp)
  if (positionals.length === 0)
    throw new QuorateError("USAGE", "judge: expected a history file, or - for standard input, found none")
  const budget = duration("budget", values.budget) ?? Number.POSITIVE_INFINITY
  const format = oneOf("format", values.format, historyFormats)
  const html = pageFile(values.html)
  const start = io.now()
  const shouldStop = (): boolean => io.isInterrupted() || io.now() - start >= budget
  const results = positionals.map((file) => {
    const history = historyInFile(file, format === undefined ? {} : { format })
    return { history, report: judgeHistory(history, { shouldStop }) }
  })
  const isWitness = values.witness === true
  if (values.json === true) {
    const documents = results.map(({ history, report }) => judgeJson(history, report, isWitness))
    io.out(JSON.stringify(documents.length === 1 ? documents[0] : { results: documents }, null, 2))
  } else
    for (const { history, report } of results)
      for (const line of judgeLines(history, report, isWitness, io)) io.out(line)
  if (html !== undefined) writePages(html, results.map(historyPage), io)
  return worst(results.map(({ report }) => exitCodeOf(report)))
}

const exitCodeOf = ({ verdict }: HistoryReport): number => (verdict === "allowed" ? 0 : exitCodes[verdict])

function judgeJson({ name }: History, { violation, witness, ...report }: HistoryReport, isWitness: boolean): object {
  return { history: name, ...report, ...violation, ...(isWitness && { witness }) }
}
