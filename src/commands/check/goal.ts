import type { AlwaysNext, Report, Verdict } from "../../engine/index.ts"
import { asPromise } from "../../formats/spec/goal.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { QuorateError } from "../../support/errors.ts"
import { list, nearest } from "../../support/nearest.ts"

/** The goal of `--goal` as a promise. Fails where the scenario has no such goal. */
export function neverReached(
  { allProperties, system }: Pick<Scenario, "allProperties" | "system">,
  name: string,
): AlwaysNext<object> {
  const goals = allProperties.filter((property) => property.kind === "sometimes")
  const goal = goals.find((one) => one.name === name)
  if (goal !== undefined) return asPromise(goal)
  const valid = goals.map((one) => one.name)
  const near = nearest(name, valid)
  const meant = near === undefined ? `; valid: ${list(valid)}` : `; did you mean ${near}?`
  throw new QuorateError("UNKNOWN_PROPERTY", `--goal: expected a goal of ${system.name}, found ${name}${meant}`)
}

/** What a search for a goal came to. */
export function goalVerdict({ verdict }: Pick<Report, "verdict">, isStopped: boolean): Verdict | "reached" {
  if (verdict === "violated") return "reached"
  return isStopped || verdict === "undecided" ? "undecided" : "unreached"
}
