// The sentences that tell the user what a verdict proves, and what it does not. `leadsTo` is a liveness property of the
// form "whenever A holds, B follows", which only a complete exhaustive search can decide.
import type { CheckResult } from "../../commands/check/outcome.ts"
import { isPassingVerdict } from "../../commands/check/results.ts"
import { skipsAlternatives } from "../../commands/check/unused.ts"
import type { Report, Verdict } from "../../engine/index.ts"
import { formatCount, formatList } from "../../support/text.ts"
import { allowedLossesOf } from "./known-bug-lines.ts"
import { describeDoubts, describeInconclusive } from "./module-lines.ts"

const unreachable = "Unreached: every reachable state was visited, and no step leads to the goal."

const notFound = "Unreached: no trace to the goal was found within these limits. Try more --runs or a larger --depth."

const nothingChecked =
  "Unreached: nothing was checked, since no run took a step, or no run evaluated a property. Try more --runs or a larger --depth, or name properties with --property."

/** Whether an unreached verdict comes from a goal, and not from runs that checked nothing. */
const hasCheckedAnything = (verdict: CheckResult["verdict"], { properties }: Pick<Report, "properties">): boolean =>
  verdict !== "unreached" || properties.some((property) => property.verdict === "unreached")

/** What a verdict says, given the known bugs that the check has hit and the losses that its scenario allows. */
function describeVerdict(checked: CheckResult): string {
  const { verdict, report, met = [] } = checked
  const hasKnownBugs = met.length > 0
  const noViolation = hasKnownBugs ? "there was no new violation" : "nothing was violated"
  const onceFixed = hasKnownBugs ? ", once the known bugs are fixed in the model" : ""
  const apartFromLosses = allowedLossesOf(checked).length > 0 ? ", apart from allowed losses" : ""
  const noneViolates = `none violates a property${apartFromLosses}`
  const ofRuns = hasKnownBugs ? noViolation : `none of these runs violated a property${apartFromLosses}`
  const meanings: Record<CheckResult["verdict"], string> = {
    holds: `Holds${onceFixed}: every reachable state was visited, and ${noneViolates}.`,
    "holds-to-bound": `Holds up to the bound that you set${onceFixed}: every state within the bound was visited, and ${noneViolates}. Nothing is known about the states beyond it.`,
    passed:
      report.engine === "exhaustive" && report.diagram !== undefined
        ? `Passed${onceFixed}: every reachable state${report.bounds.length > 0 ? " within the bound" : ""} was visited, and none violates a safety property${apartFromLosses}.`
        : `Passed: ${ofRuns}. This is not a proof: more runs, or another seed, may still find a violation.`,
    violated: "Violated: these steps violate a property.",
    undecided: `Undecided: ${noViolation}, but the check ended too early to decide. Try smaller sizes or higher limits.`,
    unreached: `Unreached: ${noViolation}, but ${describeMissedGoals(report)}, so this is not a pass. ${adviseOnMissedGoals(report)}`,
  }
  return meanings[verdict]
}

function adviseOnMissedGoals(report: Report): string {
  if (report.engine === "random") return "Try more --runs or a larger --depth."
  return report.bounds.length > 0
    ? "Try larger budgets, or a larger --depth if you set one."
    : "Every reachable state was visited, so check the goal, or try larger budgets or sizes."
}

function describeMissedGoals({ properties }: Report): string {
  const missed = properties.filter(({ verdict }) => verdict === "unreached").length
  if (missed === 0) return "not every goal was reached"
  return `${formatCount(missed, "goal")} ${missed === 1 ? "was" : "were"} not reached`
}

/** What a verdict says, followed by what it rests on: the known bugs, and the assumptions of the model. */
function describeWithCaveats(checked: CheckResult): string {
  const { verdict, met = [] } = checked
  const { assumes } = checked.scenario.system
  const them = met.length === 1 ? "it" : "them"
  const knownBugs = `The check hit ${formatCount(met.length, "known bug")} that this release has. To fail on ${them}, add --strict.`
  return [
    describeVerdict(checked),
    ...(met.length > 0 ? [knownBugs] : []),
    ...(isPassingVerdict(verdict) && assumes ? [assumes] : []),
  ].join(" ")
}

/** The names of the `leadsTo` properties with a verdict. */
export const listLeadsTo = ({ properties }: Report, verdict: Verdict): readonly string[] =>
  properties.filter((one) => one.kind === "leadsTo" && one.verdict === verdict).map(({ name }) => name)

/** Why a check that found no violation says nothing about a `leadsTo` property, if more time would not change that. */
function explainOpenLeadsTo({ report, verdict }: CheckResult): string | undefined {
  // A `leadsTo` property can apply to each of several members, such as servers. `where.member` is one for which it was
  // not reached.
  const unreached = formatList(
    report.properties
      .filter((one) => one.kind === "leadsTo" && one.verdict === "unreached")
      .map(({ name, where }) => (where === undefined ? name : `${name} for ${JSON.stringify(where.member)}`)),
  )
  if (verdict === "unreached" && unreached !== "")
    return `Unreached: nothing was violated, but \`whenever\` of ${unreached} is true in no reachable state, so there was nothing to wait for. Check that condition, or try larger budgets.`
  const open = formatList(listLeadsTo(report, "undecided"))
  if (verdict !== "undecided" || open === "") return undefined
  if (report.engine === "random")
    return `Undecided: nothing was violated, but random runs do not check ${open}, because leadsTo needs every state. Use --engine exhaustive, or name the other properties with --property.`
  if (report.bounds.length > 0 && report.bounds.every(({ bound }) => bound === "depth"))
    return `Undecided: nothing was violated within the depth limit, but ${open} was not checked, because leadsTo needs every state. Search without --depth.`
  return undefined
}

/** Explains a verdict, with the depth that an unfinished search has proved, and the probability of a hash collision. */
export function explainVerdict(checked: CheckResult): string {
  const { verdict, report, isGoalSearch } = checked
  if (checked.doubts[0]?.kind === "guess") return describeDoubts(checked) ?? ""
  if (isGoalSearch && report.verdict === "holds") return unreachable
  if (isGoalSearch && verdict === "unreached") return notFound
  const inconclusive = isGoalSearch ? undefined : (explainOpenLeadsTo(checked) ?? describeInconclusive(checked))
  if (inconclusive !== undefined) return inconclusive
  if (report.engine === "random")
    return hasCheckedAnything(verdict, report) ? describeWithCaveats(checked) : nothingChecked
  if (report.untraced !== undefined) {
    const found = `${isGoalSearch ? "reaches" : "violates"} ${report.untraced}`
    return `Undecided: the decision diagram has a state that ${found}, but the check ended before it had found the steps to that state. Use a longer --budget.`
  }
  const { provedDepth, properties } = report
  const isHealingOpen = properties.some(
    (one) => ["afterHealing", "leadsTo"].includes(one.kind) && one.verdict === "undecided",
  )
  const proved =
    verdict === "undecided" && provedDepth !== undefined
      ? ` Proved so far: no violation on any path of up to ${formatCount(provedDepth, "state")}${isHealingOpen ? ", except for liveness properties" : ""}.`
      : ""
  return `${describeWithCaveats(checked)}${proved}${describeCollision(report)}${describeSample(report)}`
}

const describeCollision = (report: Report): string =>
  report.engine === "random" || report.fingerprints === undefined
    ? ""
    : ` Memory ran out, so states were compared by 64-bit hashes. The probability that a hash collision hid a state is ${report.fingerprints.odds.toExponential(1)}.`

/** What only a sample of the states supports. */
function describeSample(report: Report): string {
  if (report.engine === "exhaustive" && report.diagram?.healedStates && report.violation === undefined)
    return ` Liveness is not proved: it was checked from a sample of ${formatCount(report.diagram.healedStates, "state")}.`
  // An exhaustive search tests what it assumes of a user's code on a `sample` of its states. `isWhole` is true if that
  // was all of them.
  if (report.engine === "random" || report.sample?.isWhole !== false) return ""
  const symmetry =
    report.symmetry === undefined ? "" : `the ${formatList(report.symmetry.of)} are interchangeable, and that `
  return ` It assumes that ${symmetry}your code depends only on a state's values, not on the order of keys or the identity of objects. That was checked in a sample of ${formatCount(report.sample.states, "state")}.`
}

/** How much a pass proves, for the short report. */
export function explainPass(checked: CheckResult): string {
  const { report, scenario, met = [], changed = [] } = checked
  const isConstrained = report.bounds.some(({ bound }) => bound === "constraint")
  const bound = isConstrained ? "within the model's constraint" : "up to the bound that you set"
  const whole = skipsAlternatives(checked) ? "for the cluster under config" : "for this scenario"
  const scope = report.verdict === "holds" ? whole : bound
  const fixed = "with the known bugs fixed in the model"
  // After an exhaustive search, the verdict `passed` means that liveness was checked only from a sample of states.
  const isSampled = checked.verdict === "passed"
  const proof =
    isSampled && report.properties.every(({ kind }) => kind === "afterHealing" || kind === "sometimes")
      ? "No safety property was checked."
      : `${isSampled ? "Safety is proved" : "Proved"} ${scope}${met.length + changed.length > 0 ? `, but only ${fixed}` : ""}.`
  const claim =
    report.engine === "random"
      ? `Random runs are not a proof.${met.length === 0 && changed.length > 0 ? ` They ran ${fixed}.` : ""}`
      : proof
  return `${claim}${describeCollision(report)}${describeSample(report)} ${scenario.system.assumes ?? ""}`.trimEnd()
}
