import type { Application, ChaosOptions, ChaosReport, FaultName, FaultPlan, FaultRun } from "./types.ts"
import { chaosLines } from "./words.ts"

/**
 * Tests a producer or consumer on in-memory clusters under random faults, and shrinks a failure to the smallest set of
 * faults that still fails. Resolves with the report whatever its verdict; `assertApplication` throws instead.
 *
 * @example
 * const report = await testApplication(["node", "app.js"], { input: "orders", output: "invoices" })
 * console.log(report.verdict, report.failure?.story)
 */
export async function testApplication(application: Application, options: ChaosOptions): Promise<ChaosReport> {
  // A program that tests no application does not load the wire layer.
  const [{ setupOf }, { searchFaults }] = await Promise.all([import("./options/setup.ts"), import("./search/check.ts")])
  return searchFaults(setupOf(application, options))
}

/**
 * `testApplication` as an assertion: rejects with the report as text unless the verdict is `passed`.
 *
 * @example
 * await assertApplication(["node", "app.js"], { input: "orders", output: "invoices", properties: ["order"] })
 */
export async function assertApplication(application: Application, options: ChaosOptions): Promise<ChaosReport> {
  const report = await testApplication(application, options)
  if (report.verdict === "passed") return report
  const again = report.failure ? [`To run it again, add the option plan: ${JSON.stringify(report.failure.plan)}`] : []
  throw new Error([...chaosLines(report), ...again].join("\n"))
}

/**
 * Runs one fault plan once, without shrinking, for use in your own fast-check property. It also resolves when a
 * property is violated, so assert on the verdict.
 *
 * @example
 * const run = await runFaultPlan(start, [{ kind: "kill", at: "OffsetCommit", count: 1 }], { input: "orders" })
 * assert.equal(run.verdict, "passed", run.failure?.story.join("\n") ?? run.reason)
 */
export async function runFaultPlan(
  application: Application,
  plan: FaultPlan<FaultName>,
  options: ChaosOptions,
): Promise<FaultRun> {
  const [{ setupOf }, { playPlan }] = await Promise.all([import("./options/setup.ts"), import("./search/check.ts")])
  return playPlan(setupOf(application, { ...options, plan }))
}
