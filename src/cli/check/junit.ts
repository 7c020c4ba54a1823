import type { CheckFinding } from "../../commands/check/check-finding.ts"
import { type CheckResult, toReport } from "../../commands/check/outcome.ts"
import { isPassingVerdict, listCheckedProperties } from "../../commands/check/results.ts"
import { storyText } from "../../formats/trace/story-text.ts"
import type { Io } from "../io.ts"
import type { JunitInput } from "../print/junit-report.ts"
import { describeRemediesOf } from "./known-bug-lines.ts"
import { formatRerunCommand, type RerunOptions } from "./rerun-command.ts"

/** A check as `--junit` writes it: a case for each property, and the timeline of each violation. */
export const toJunitInput = (checked: CheckResult, request: RerunOptions, io: Io): JunitInput<CheckFinding> => ({
  name: checked.scenario.file,
  report: toReport(checked),
  seconds: checked.seconds,
  cases: checked.isGoalSearch
    ? []
    : listCheckedProperties(checked).map(({ name, verdict, runs }) => ({
        name,
        checks: runs,
        skipped: isPassingVerdict(verdict) ? undefined : "not fully checked",
      })),
  describe: ({ counterexample, ...finding }) => [
    ...(counterexample ? [storyText(counterexample.model, counterexample.violation)] : []),
    ...describeRemediesOf(checked, finding),
    `Run again: ${formatRerunCommand(checked, request, io.program)}`,
  ],
})
