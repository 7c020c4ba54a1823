import type { SearchReport } from "../../commands/check/mixed/report.ts"
import type { SweepReport } from "../../commands/check/mixed/sweep.ts"
import { counted, grouped, listed, wrapped } from "../../support/text.ts"
import type { Io } from "../io.ts"

/** Up to so many kinds are named in a short report. */
const namedMax = 3

/** What the exhaustive searches of a check have covered, and which orders they have left out. */
export function sweepLines(report: SearchReport | undefined, isInFull: boolean, io: Io): readonly string[] {
  const { shortSearch, sweep, quorumSweep, clusters = 1 } = report ?? {}
  return [
    ...(shortSearch && (isInFull || clusters === 1) ? [shortSearchText(shortSearch)] : []),
    ...[sweep, quorumSweep].flatMap((one) => (one ? [sweepText(one, isInFull)] : [])),
  ].flatMap((text) => wrapped(text, io.width, "", "  "))
}

const shortSearchText = ({ isComplete, steps, states }: NonNullable<SearchReport["shortSearch"]>): string =>
  `Searched: the scenario as it is written, ${isComplete ? "to the end" : `up to ${counted(steps, "step")} and without healing`} (${counted(states, "state")}).`

function leftOutText({ prompt: { always, sometimes } = { always: [], sometimes: [] } }: SweepReport): string {
  const groups = [
    ...(always.length === 0 ? [] : [listed(always)]),
    ...(sometimes.length === 0 ? [] : [`in some searches ${sometimes.join(" or ")}`]),
  ]
  return groups.length === 0 ? "" : ` Orders left out: ${groups.join("; ")}.`
}

function sweepText(sweep: SweepReport, isInFull: boolean): string {
  const { searches, complete, states, atLeast, kinds, singlesOf = 0, pairsOf, triplesOf, about } = sweep
  const some = (count: number): string => {
    if (count === kinds.length) return "faults and requests"
    return count <= namedMax || isInFull
      ? listed(kinds.slice(0, count))
      : `${count} of ${kinds.length} kinds of faults and requests`
  }
  const every = [
    ...(singlesOf > pairsOf || singlesOf === 1
      ? [`${singlesOf > 1 ? "each of " : ""}${listed(kinds.slice(0, singlesOf))}`]
      : []),
    ...(pairsOf >= 2 ? [`every pair of ${some(pairsOf)}`] : []),
    ...(triplesOf >= 2 ? [`every triple of ${some(triplesOf)}`] : []),
  ]
  const what = [every.join(", and ") || "a few faults", ...(about === null ? [] : [about])].join(" ")
  const depth = atLeast === null ? "to the end" : `at least up to ${counted(atLeast.steps, "step")}`
  const more = isInFull
    ? ` ${grouped(complete)} of them visited every state. They judge no promise about healing. Where an order is left out, those messages arrive at once.`
    : ""
  const size = `${counted(searches, "search", "searches")}, ${counted(states, "state")}`
  return `Swept: ${what}, ${depth} (${size}).${leftOutText(sweep)}${more}`
}
