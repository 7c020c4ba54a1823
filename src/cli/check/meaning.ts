import { budgetsIn } from "../../commands/check/mixed/subjects.ts"
import type { Checked } from "../../commands/check/outcome.ts"
import { isFine } from "../../commands/check/results.ts"
import type { Report, Verdict } from "../../engine/index.ts"
import { counted } from "../../support/text.ts"

const meanings = {
  holds: "Holds: every reachable state was visited, and none breaks a promise.",
  "holds-to-bound":
    "Holds to the bound that you set: every state within it was visited, and none breaks a promise. Beyond it nothing is known.",
  passed:
    "Passed: none of these runs broke a promise. This is no proof: more runs, or another seed, may still find something.",
  violated: "Violated: these steps break a promise.",
  reached: "Reached: these steps lead there.",
  undecided:
    "Undecided: nothing was broken, but the run ended too early to decide. Try smaller sizes or higher limits.",
  unreached:
    "Unreached: nothing was broken, but the runs did not reach every goal, so a pass would mean little. Try more --runs or a larger --depth.",
} as const satisfies Record<Verdict | "reached", string>

const unreachable = "Unreached: every reachable state was visited, and no step leads to the goal."

const notFound = "Unreached: no way to the goal was found within these limits. Try more --runs or a larger --depth."

const notInSearch =
  "Unreached: nothing was broken, but the search did not reach every goal, so its result means little. Try larger budgets, or a larger --depth if you set one."

const nothingJudged =
  "Unreached: nothing was judged, since no run took a step, or there was no promise to judge. Try more --runs or a larger --depth, or name promises with --property."

/** Whether an unreached verdict comes from a goal, and not from runs that judged nothing. */
const isJudged = (verdict: Checked["verdict"], { properties }: Pick<Report, "properties">): boolean =>
  verdict !== "unreached" || properties.some((property) => property.verdict === "unreached")

const despiteDefects: Partial<Record<Checked["verdict"], string>> = {
  passed: "Passed: only known defects broke the promises that were judged. This is no proof.",
  holds: "Holds once the known defects are corrected: every reachable state was visited, and none breaks a promise.",
  "holds-to-bound":
    "Holds to the bound that you set, once the known defects are corrected. Beyond it nothing is known.",
}

/** A meaning with what it rests on: corrected defects, allowed losses, and the assumptions of the model. */
function qualified(plain: string, { verdict, met = [], scenario: { system, config, allowedLosses } }: Checked): string {
  const hasLosses = Object.keys(allowedLosses).some((budget) => budget in budgetsIn(config))
  const sentences =
    met.length > 0
      ? [
          despiteDefects[verdict] ?? plain.replace("nothing was", "nothing else was"),
          "The real system still has these defects, and --strict fails on them.",
        ]
      : [hasLosses ? plain.replace("a promise.", "a promise, apart from allowed losses.") : plain]
  return [...sentences, ...(isFine(verdict) && system.assumes ? [system.assumes] : [])].join(" ")
}

/** What a verdict means, with what is proved where not all is, and the odds where states were told apart by their hashes. */
export function meaningOf(checked: Checked): string {
  const { verdict, report, isGoalSearch } = checked
  if (isGoalSearch && report.verdict === "holds") return unreachable
  if (isGoalSearch && verdict === "unreached") return notFound
  if (report.engine === "random")
    return isJudged(verdict, report) ? qualified(meanings[verdict], checked) : nothingJudged
  const { provedDepth, fingerprints, properties } = report
  const isHealingOpen = properties.some((one) => one.kind === "afterHealing" && one.verdict === "undecided")
  const proved =
    verdict === "undecided" && provedDepth !== undefined
      ? ` Proved so far: nothing breaks on any path of up to ${counted(provedDepth, "state")}${isHealingOpen ? ", except for promises about what comes after healing" : ""}.`
      : ""
  const odds =
    fingerprints === undefined
      ? ""
      : ` Memory ran out, so states were compared by 64-bit hashes. The probability that two different states had the same hash, and something was missed, is ${fingerprints.odds.toExponential(1)}.`
  return `${qualified(verdict === "unreached" ? notInSearch : meanings[verdict], checked)}${proved}${odds}`
}
