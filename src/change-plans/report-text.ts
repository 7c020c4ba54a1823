// The result of a checked plan in words, for the command line, the page and an assertion.

import { markOf } from "../report/decide.ts"
import { describeCause, describeDoubts, describeRemedies, formatHeadline } from "../report/text.ts"
import { groupBy } from "../support/collections.ts"
import { formatCount, formatList } from "../support/text.ts"
import { loadYaml } from "../support/yaml/library.ts"
import type { PlanCheck, PlanFinding } from "./check-plan.ts"
import type { Harm } from "./judge/harm.ts"
import type { Proposal } from "./propose/propose.ts"
import { describeHarm, describeProposal, formatItem, nameStep } from "./text.ts"

const toSentence = (text: string): string => `${text[0]?.toUpperCase()}${text.slice(1)}.`

export function formatPlanHeadline({ report, assessment }: PlanCheck): string {
  const [first] = report.violations
  if (first !== undefined)
    return formatHeadline(
      report,
      first.step.number === 0
        ? "the cluster fails before the first step"
        : `${nameStep(first.step)} is the first unsafe step`,
    )
  if (markOf(report.verdict) === "?") return formatHeadline(report, report.doubts[0]?.says ?? "")
  const { require } = assessment.plan.cluster.file
  const faults = formatList([...new Set(assessment.failures.map(({ fault }) => fault))], "or")
  const isExempt = assessment.withoutPlan.some(({ requirement }) => require.some((one) => one === requirement))
  const withFailure =
    faults === "" || require.length === 0
      ? ""
      : `, and ${formatList([...require])} ${require.length === 1 ? "holds" : "hold"} with one ${faults}`
  const apart = isExempt ? ", apart from what that failure breaks without the plan" : ""
  const accepted = report.tolerated.some(({ because }) => because === "accepted")
    ? ", apart from what the file accepts"
    : ""
  return formatHeadline(report, `no step is unsafe${withFailure}${apart}${accepted}`)
}

const formatShortestRun = ({ incident }: PlanFinding): string =>
  `Shortest run: ${incident.events.map(formatItem).join(", ").replaceAll(" acks=all", "")}`

type Violation = PlanCheck["report"]["violations"][number]

/** The sentences about one violation. */
export const describeFinding = (finding: Violation): readonly string[] => [
  toSentence(finding.says),
  formatShortestRun(finding),
  ...describeRemedies(finding),
]

/** The sentences about each run that shows a violation. One loss can have several causes. */
export const describeViolations = (
  violations: readonly Violation[],
): readonly { readonly first: Violation; readonly sentences: readonly string[] }[] =>
  [...groupBy(violations, (one) => one.says + formatShortestRun(one)).values()].map((same) => ({
    first: same[0],
    sentences: [...describeFinding(same[0]), ...same.slice(1).flatMap((one) => describeRemedies(one))],
  }))

/** What follows the violations: the doubts, what does not fail the check, and what was tried. */
export function describeScope({ report, assessment, seed }: PlanCheck): readonly string[] {
  const { plan, notRequired, withoutPlan, runs, races, kinds, isComplete, failures } = assessment
  const isPass = markOf(report.verdict) === "✓"
  // The first harm to each requirement. An offline partition takes no write either, so `writable` is left out at a step that
  // breaks `readable`.
  const worst = (harms: readonly Harm[]): readonly Harm[] =>
    harms.filter(
      (harm, at) =>
        harms.findIndex((one) => one.requirement === harm.requirement) === at &&
        !(
          harm.requirement === "writable" &&
          harms.some((one) => one.requirement === "readable" && one.step === harm.step)
        ),
    )
  const ofKinds = kinds > 1 ? ` for ${kinds} kinds of partitions` : ""
  const between = `Covered completely: every failure between half steps, in ${formatCount(runs, "run")}${ofKinds}.`
  const sampled =
    races > 0
      ? `Sampled: failures between messages, in ${formatCount(races, "run")} (seed ${seed}).`
      : "Not tried: failures between messages."
  return [
    // The headline of an undecided check has the first doubt already.
    ...describeDoubts({ doubts: report.doubts.slice(markOf(report.verdict) === "?" ? 1 : 0) }),
    ...report.tolerated.map(
      ({ because, says, cause }) => `${because === "accepted" ? "Accepted" : "Also"}: ${says}. ${describeCause(cause)}`,
    ),
    ...worst(withoutPlan).map((harm) => `Also without the plan: ${describeHarm(plan, harm)}.`),
    ...(isPass ? worst(notRequired).map((harm) => `Not required: ${describeHarm(plan, harm)}.`) : []),
    ...(!isComplete || assessment.refused !== undefined
      ? []
      : failures.length === 0
        ? ["No failure was tried, because unplanned.faults is empty."]
        : [`${between} ${sampled}`]),
  ]
}

/** The proposal, and its lines for the file. */
export function describeSaferPlan({ report, proposal }: PlanCheck): {
  readonly says: readonly string[]
  readonly lines: readonly string[]
} {
  if (report.verdict !== "violated") return { says: [], lines: [] }
  if (proposal === undefined)
    return { says: ["No wait, split, other order or setting that was tried makes this plan pass."], lines: [] }
  return { says: [describeProposal(proposal)], lines: formatProposal(proposal) }
}

function formatProposal({ plan, settings }: Proposal): readonly string[] {
  const { stringify } = loadYaml()
  const format = (item: unknown): string =>
    stringify(item, { collectionStyle: "flow", flowCollectionPadding: false, lineWidth: 0 }).trim()
  const quote = (text: string): string => stringify(text, { lineWidth: 0 }).trim()
  return [
    ...settings.map((one) => `# under config, set ${one.replace("=", ": ")}`),
    "plan:",
    ...plan.map((item) => `  - ${typeof item === "string" ? quote(item) : format(item)}`),
  ]
}
