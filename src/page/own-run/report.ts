import { describeReplay } from "../../commands/replay/sentences.ts"
import { formatHeadline } from "../../report/text.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { formatCount } from "../../support/text.ts"
import { type PageReport, toPageReport } from "../page-report.ts"
import type { JudgedRun } from "./judge.ts"

/** The report of a reader's run, in the words of `replay`. `basis` is that of the page's own trace. */
export function describeOwnRun(judged: JudgedRun, haveStopped: boolean, basis: readonly string[]): PageReport {
  const { replayed, trace, checked, violated } = judged
  const { report } = replayed
  // If a trace has no violation, `replay` adds a warning for its `outcome`, such as that this is no evidence of a fix. A reader's
  // run has never been a counterexample, so the verdict replaces that outcome.
  // fix. A reader's run has never been a counterexample, so that does not apply.
  const { says, sentences } = describeReplay({ ...replayed, report: { ...report, outcome: report.verdict } })
  const ran = formatCount(replayed.steps.length, "step")
  const held = `${ran} ran, and none of ${formatCount(checked.length, "property", "properties")} is violated`
  const isHarmless = report.verdict === "passed" && report.tolerated.length === 0
  const others = violated.filter((name) => name !== trace.property)
  return toPageReport({
    report,
    headline: formatHeadline(report, isHarmless ? held : says),
    reasons: [
      ...sentences,
      ...(others.length === 0 ? [] : [`Also violated: ${joinTruncated(others)}.`]),
      ...(!haveStopped && isHarmless ? ["Liveness is checked only after faults and users stop."] : []),
      ...(report.violations.some(({ cause }) => cause.kind === "within-guarantee")
        ? ["To learn whether a known bug explains this, save the run and give it to quorate replay."]
        : []),
    ],
    basis,
  })
}
