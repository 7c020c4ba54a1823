import { join } from "node:path"
import { expect, test } from "vitest"
import { offTheClock, searchSeconds } from "../../scripts/bench/blind/clock.ts"
import { type Fix, listFixes, needsBug } from "../../scripts/bench/blind/control.ts"
import { blindPlan } from "../../scripts/bench/blind/examine.ts"
import { type Bug, readBugEntry } from "../../src/formats/spec/bugs.ts"
import { applyOverrides, parseOverride } from "../../src/formats/spec/overrides.ts"
import { readStoredTrace } from "../../src/formats/trace/stored.ts"
import {
  newClusterBuilders,
  requireCluster,
  type SearchFinding,
  scenarioSpec,
} from "../../src/search/clusters/build.ts"
import { reproduceIn } from "../../src/search/clusters/reproduce.ts"
import { listKnownBugs, type SearchPlan } from "../../src/search/plan.ts"
import { type FittedTrace, newFittedTraces } from "../../src/search/traces/fit.ts"
import { replayStored } from "../../src/search/traces/replay.ts"
import { invariant } from "../../src/support/errors.ts"
import { packageRoot } from "../../src/support/package-root.ts"

function plant(id: string): { readonly plan: SearchPlan; readonly fixes: readonly Fix[] } {
  const bug = readBugEntry(id, join(packageRoot, "spec/bugs")) as Bug
  const plan = blindPlan(bug, 1)
  return { plan, fixes: listFixes(bug, plan.system, plan.config) }
}

/** The violation of a bug's stored trace under the rules of a plan. */
function findByTrace(plan: SearchPlan, id: string): SearchFinding {
  const fitted = newFittedTraces(plan).fitted(`bugs/${id}`) as FittedTrace
  const spec = { ...fitted.spec, fixedBugs: listKnownBugs(plan) }
  const violation = replayStored(requireCluster(newClusterBuilders(plan).build, spec), fitted.trace)
  invariant(violation, `the trace of ${id} violates its property`)
  return { spec, violation }
}

test.each(["KAFKA-1096", "KAFKA-1382"])("the stored trace of %s counts as a find", (id) => {
  const { plan, fixes } = plant(id)
  expect(needsBug(plan, fixes, findByTrace(plan, id))).toBe(true)
})

test("a violation does not count if it needs only one of the bug's two old rules", () => {
  const { plan, fixes } = plant("KAFKA-1382")
  // A leader that writes the ISR itself adds a stopping broker to it, however it handles a version conflict.
  const finding = findByTrace(plan, "KAFKA-14140")
  expect(needsBug(plan, fixes.slice(0, 1), finding)).toBe(true)
  expect(needsBug(plan, fixes, finding)).toBe(false)
})

test("a violation does not count if the fix only derails its steps", () => {
  const { config } = readStoredTrace("bugs/KAFKA-9478")
  const plan = { ...plant("KAFKA-9478").plan, config, variations: [], knownBugs: [] }
  const finding = findByTrace(plan, "KAFKA-9478")
  // The partitions swap their brokers, so each request must name the other broker.
  const swap = [parseOverride("kafka.topics.orders.startIndex=0")]
  const unpinned = { ...finding, spec: scenarioSpec() }
  const { build } = newClusterBuilders({ ...plan, config: applyOverrides(plan.system, config, swap) })
  expect(reproduceIn(build, unpinned, {})).toBeUndefined()
  expect(needsBug(plan, [swap], unpinned)).toBe(false)
})

test("the clock stands still during a control", () => {
  const { plan, fixes } = plant("KAFKA-1096")
  const finding = findByTrace(plan, "KAFKA-1096")
  const [start, usage] = [searchSeconds(), process.cpuUsage()]
  offTheClock(() => needsBug(plan, fixes, finding))
  expect(searchSeconds() - start).toBeLessThan(process.cpuUsage(usage).user / 1e6 / 10)
})
