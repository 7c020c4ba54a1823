import { assertPass } from "../../src/report/assert.ts"
import type { ReportOf } from "./core/finished-run.ts"
import type { LockApplication, LockOptions, LockReport } from "./locks/types.ts"
import type { ChaosOptions } from "./options/types.ts"
import { formatChaosReport } from "./report-text.ts"
import type { Application, ChaosReport, FaultPlan, FaultRun, PlanReport, WorstFailure } from "./types.ts"

/* The library's entry points. Each checks its options, and then runs the search inside `withSafeguards`. */

/**
 * Tests a producer or consumer on in-memory clusters under random faults, and shrinks a failure to the smallest set of
 * faults that still fails. Resolves with the report whatever its verdict; `assertApplication` throws instead.
 *
 * @example
 * const report = await testApplication(["node", "app.js"], { input: "orders", output: "invoices" })
 * console.log(report.verdict, report.violations[0]?.timeline)
 */
export async function testApplication(application: Application, options: ChaosOptions): Promise<ChaosReport> {
  // A program that tests no application does not load the wire layer.
  const [{ withClusterOption }, { createSetup }, { searchFaults }, { withSafeguards }] = await Promise.all([
    import("./setup/cluster.ts"),
    import("./setup/setup.ts"),
    import("./search/check.ts"),
    import("./core/safeguards.ts"),
  ])
  return withFailure(await withSafeguards(createSetup(application, await withClusterOption(options)), searchFaults))
}

/**
 * `testApplication` as an assertion: rejects with the report as text unless the verdict is `passed`.
 *
 * @example
 * await assertApplication(["node", "app.js"], { input: "orders", output: "invoices", properties: ["order"] })
 */
export async function assertApplication(application: Application, options: ChaosOptions): Promise<ChaosReport> {
  return assertPass(await testApplication(application, options), describeForAssertion)
}

/**
 * Runs one fault plan once, without shrinking, for use in your own fast-check property. It also resolves when a
 * property is violated, so assert on the verdict.
 *
 * @example
 * const run = await runFaultPlan(start, [{ kind: "kill", at: "OffsetCommit", count: 1 }], { input: "orders" })
 * assert.equal(run.verdict, "passed", run.failure?.timeline.join("\n") ?? run.reason)
 */
export async function runFaultPlan(
  application: Application,
  plan: FaultPlan,
  options: ChaosOptions,
): Promise<FaultRun> {
  const [{ withClusterOption }, { createSetup }, { runSinglePlan }, { withSafeguards }] = await Promise.all([
    import("./setup/cluster.ts"),
    import("./setup/setup.ts"),
    import("./search/check.ts"),
    import("./core/safeguards.ts"),
  ])
  return withFailure(
    await withSafeguards(createSetup(application, await withClusterOption({ ...options, plan })), runSinglePlan),
  )
}

/**
 * Tests a lock or a leader election on in-memory ZooKeeper ensembles under faults: no two instances keep leading, and
 * some instance leads again. Resolves with the report whatever its verdict; `assertLocks` throws instead.
 *
 * @example
 * const report = await testLocks(["python3", "scheduler.py"], { leading: /running job/ })
 */
export async function testLocks(application: LockApplication, options: LockOptions = {}): Promise<LockReport> {
  const [{ createLockSetup }, { searchLockFaults }, { withSafeguards }] = await Promise.all([
    import("./locks/setup.ts"),
    import("./locks/search/check.ts"),
    import("./core/safeguards.ts"),
  ])
  return withFailure(await withSafeguards(createLockSetup(application, options), searchLockFaults))
}

/**
 * `testLocks` as an assertion: rejects with the report as text unless the verdict is `passed`.
 *
 * @example
 * await assertLocks(["python3", "scheduler.py"], { instances: 3 })
 */
export async function assertLocks(application: LockApplication, options: LockOptions = {}): Promise<LockReport> {
  return assertPass(await testLocks(application, options), describeForAssertion)
}

function withFailure<Report extends Pick<PlanReport | ReportOf, "violations">>(
  report: Report,
): Report & WorstFailure<Report["violations"][number]> {
  const [worst] = report.violations
  return { ...report, ...(worst && { failure: { ...worst, story: worst.timeline } }) }
}

function describeForAssertion(report: ReportOf): string {
  const again = report.violations
    .slice(0, 1)
    .map(({ plan }) => `To run it again, add the option plan: ${JSON.stringify(plan)}`)
  return [...formatChaosReport(report), ...again].join("\n")
}
