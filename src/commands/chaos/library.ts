import type { Application, ChaosOptions, ChaosReport, FaultPlan, FaultRun } from "./types.ts"
import { chaosLines } from "./words.ts"

/** Runs an application on served clusters under drawn faults, judges what happens, and shrinks a failure. */
export async function testApplication(application: Application, options: ChaosOptions): Promise<ChaosReport> {
  // A program that tests no application does not load the wire layer.
  const [{ setupOf }, { searchFaults }] = await Promise.all([import("./options.ts"), import("./search.ts")])
  return searchFaults(setupOf(application, options))
}

/** `testApplication` inside a test. Throws with the shrunk story unless its verdict is `passed`. */
export async function assertApplication(application: Application, options: ChaosOptions): Promise<ChaosReport> {
  const report = await testApplication(application, options)
  if (report.verdict === "passed") return report
  const again = report.failure ? [`To run it again, add the option plan: ${JSON.stringify(report.failure.plan)}`] : []
  throw new Error([...chaosLines(report), ...again].join("\n"))
}

/** One run of one plan from `faultPlans`, for a property of your own. It neither shrinks nor repeats. */
export async function runFaultPlan(
  application: Application,
  plan: FaultPlan,
  options: ChaosOptions,
): Promise<FaultRun> {
  const [{ setupOf }, { play }] = await Promise.all([import("./options.ts"), import("./play.ts")])
  return play(setupOf(application, { ...options, plan }), plan)
}
