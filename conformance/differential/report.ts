import { inspect } from "node:util"
import { collectErrors } from "../../src/commands/test/kafka/terms/refusals.ts"
import { errorName } from "../../src/wire/kafka/errors.ts"
import type { Finding, Outcome } from "./campaign.ts"
import type { Exchange } from "./exchange.ts"
import { runPrefix } from "./pair.ts"

/** A finding that is not shrunk shows only its last calls and requests. */
const linesMax = 8

const shown = (value: unknown): string =>
  inspect(value, { depth: null, breakLength: Infinity, compact: true, maxStringLength: 80 })
    .replaceAll(/<Buffer((?: \w\w){8})[^>]+>/g, "<Buffer$1 …>")
    .slice(0, 600)

function formatResponse({ response, isHeld }: Exchange): string {
  if (response === undefined) return isHeld ? "held" : "no response"
  const errors = collectErrors(response).map(({ error }) => error)
  return errors.join() || "ok"
}

function exchangeLine(exchange: Exchange): string {
  const { api, version, request, differences } = exchange
  return `  ${differences.length > 0 ? "✗" : " "} ${api} v${version} ${shown(request)} → ${formatResponse(exchange)}`
}

function findingText({ difference: { path, kafka, served }, calls, exchanges }: Finding): string {
  const value = (one: unknown): string => (/errorCode$/i.test(path) && one ? errorName(Number(one)) : shown(one))
  return [
    `${path}: Kafka ${value(kafka)}, served ${value(served)}`,
    `  Calls: ${calls.length}`,
    ...calls.slice(-linesMax).map((call) => `    ${shown(call)}`),
    `  Requests, with Kafka's responses: ${exchanges.length}`,
    ...exchanges.slice(-linesMax).map(exchangeLine),
  ]
    .join("\n")
    .replaceAll(new RegExp(runPrefix, "g"), "")
}

export const findingsText = ({ findings }: Outcome): string => [...findings.values()].map(findingText).join("\n\n")

/** What was compared, so that a run without differences shows how much it means. */
export function summaryText({ apis, requests, findings, unrepeated }: Outcome): string {
  const errors = new Set([...apis.values()].flatMap((row) => [...row.errors]))
  const rows = [...apis].map(
    ([api, row]) =>
      `${api.padEnd(28)}${`${row.requests}`.padStart(8)}${`${row.versions.size}`.padStart(10)}  ${[...row.errors].sort().join(" ")}`,
  )
  return [
    `${"API".padEnd(28)}Requests  Versions  Errors`,
    ...rows.sort(),
    ...unrepeated.map((kind) => `Not reproducible: ${kind}`),
    `${requests} requests, ${apis.size} APIs, ${errors.size} distinct error codes. Differences: ${findings.size}`,
  ].join("\n")
}
