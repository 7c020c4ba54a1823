import type { Finding, Report } from "../../report/report.ts"
import { formatList } from "../../support/text.ts"
import { lostThings } from "./kafka/properties.ts"

/** What a verdict on a history means, for the first line of its report. */
export function summarizeHistory({ verdict, violations: [first], tolerated, doubts: [doubt] }: Report): string {
  if (first) return describeHarm(first)
  if (doubt) return doubt.says
  if (verdict === "unreached") return "there is no response to check, or no operation succeeded"
  const accepted = new Set(tolerated.flatMap(({ cause }) => ("loss" in cause ? cause.loss : [])))
  if (accepted.size > 0) return `the only harm is that of ${formatList([...accepted])}, which you have accepted`
  return "a correct system can return these responses"
}

/** A correct Kafka can lose a record, so a loss is never called impossible. */
function describeHarm({ property, cause }: Finding): string {
  if ("loss" in cause && cause.loss === "retriesWithoutIdempotence") return "a record is stored twice"
  const lost = lostThings[property] ?? ("loss" in cause ? "an acknowledged record" : undefined)
  return lost === undefined ? "no correct system returns these responses" : `${lost} is lost`
}
