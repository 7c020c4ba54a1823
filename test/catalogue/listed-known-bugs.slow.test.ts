import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { readOpenBugs } from "../../src/formats/spec/bugs.ts"
import { scenarioFile } from "../../src/formats/spec/find-scenario.ts"
import { findFix } from "../../src/formats/spec/known-bugs.ts"
import { parseOverride } from "../../src/formats/spec/overrides.ts"
import { readScenario } from "../../src/formats/spec/scenario.ts"
import { packageRoot } from "../../src/support/package-root.ts"

/** For each general scenario, the bugs whose rule it has but which it cannot hit, and why. */
const unreachable: Record<string, Record<string, string>> = {
  default: {
    "ZOOKEEPER-1675": "brokers send no sync",
    "ZOOKEEPER-1748": "a cluster has no budget staleConnections",
    "ZOOKEEPER-3598": "a cluster has no budget stalledCommits",
    "ZOOKEEPER-4882": "a cluster has no budget diskErrors",
    "refused-client": "only an ensemble has its property",
    "returning-producer": "it needs KIP-890",
    "inherited-guard": "it needs KIP-890",
  },
  kraft: {},
  ensemble: {},
  transactions: { "stale-offset": "with one log for each partition, no coordinator is stale" },
  "consumer-groups": {},
  "exactly-once": {},
  compaction: {},
}

const bugs = readOpenBugs(join(packageRoot, "spec/bugs"))

test.each(Object.entries(unreachable))("%s lists each current bug whose rule it has", (name, reasons) => {
  const overrides = ["default", "kraft"].includes(name) ? [parseOverride("transactions={}")] : []
  const { system, config, knownBugs } = readScenario(scenarioFile(name).path, systems, { overrides })
  const present = bugs.filter((bug) => findFix(bug, system, config).length > 0).map(({ id }) => id)
  const unlisted = present.filter((id) => !knownBugs.some((known) => known.id === id))
  expect(unlisted.toSorted()).toEqual(Object.keys(reasons).toSorted())
})
