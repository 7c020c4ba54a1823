import { inspect } from "node:util"
import { collectErrors } from "../../tools/test/kafka/constraints/refusals.ts"
import { errorName } from "../../tools/wire/kafka/errors.ts"
import type { CampaignResult, DifferentialFinding } from "./campaign.ts"
import type { ComparedExchange } from "./exchange.ts"
import { runPrefix } from "./pair.ts"

/** A finding that is not shrunk shows only its last calls and requests. */
const linesMax = 8

const formatValue = (value: unknown): string =>
  inspect(value, { depth: null, breakLength: Infinity, compact: true, maxStringLength: 80 })
    .replaceAll(/<Buffer((?: \w\w){8})[^>]+>/g, "<Buffer$1 …>")
    .slice(0, 600)

function formatResponse({ response, isHeld }: ComparedExchange): string {
  if (response === undefined) return isHeld ? "held" : "no response"
  const errors = collectErrors(response).map(({ error }) => error)
  return errors.join() || "ok"
}

function formatExchange(exchange: ComparedExchange): string {
  const { api, version, request, differences } = exchange
  return `  ${differences.length > 0 ? "✗" : " "} ${api} v${version} ${formatValue(request)} → ${formatResponse(exchange)}`
}

function formatFinding({ difference: { path, kafka, served }, calls, exchanges }: DifferentialFinding): string {
  const value = (one: unknown): string => (/errorCode$/i.test(path) && one ? errorName(Number(one)) : formatValue(one))
  return [
    `${path}: Kafka ${value(kafka)}, served ${value(served)}`,
    `  Calls: ${calls.length}`,
    ...calls.slice(-linesMax).map((call) => `    ${formatValue(call)}`),
    `  Requests, with Kafka's responses: ${exchanges.length}`,
    ...exchanges.slice(-linesMax).map(formatExchange),
  ]
    .join("\n")
    .replaceAll(new RegExp(runPrefix, "g"), "")
}

export const formatFindings = ({ findings }: CampaignResult): string =>
  [...findings.values()].map(formatFinding).join("\n\n")

/** What was compared, so that a run without differences shows how much it means. */
export function formatSummary({ apis, requests, findings, unrepeated }: CampaignResult): string {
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
