// Each of these bugs needs a cluster of its own kind. The general scenario must have it under `vary`, or no random run can find the bug.
import { join } from "node:path"
import { expect, test } from "vitest"
import { blindPlan } from "../../scripts/bench/blind/examine.ts"
import { retrace, type Step } from "../../src/engine/index.ts"
import { type Bug, readBugEntry } from "../../src/formats/spec/bugs.ts"
import { findFix } from "../../src/formats/spec/known-bugs.ts"
import { applyOverrides } from "../../src/formats/spec/overrides.ts"
import { readStoredTrace } from "../../src/formats/trace/stored.ts"
import { newClusterBuilders, requireCluster } from "../../src/search/clusters/build.ts"
import { listKnownBugs } from "../../src/search/plan.ts"
import { newNearestCluster } from "../../src/search/traces/nearest-cluster.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { partAt } from "../../src/support/validate.ts"

const serve: Step = { action: "ServeRequest", choice: { server: 1, client: "broker1" } }
const handle: Step = { action: "HandleZooKeeper", choice: { broker: 1 } }

/** Other steps than those of the stored trace. */
const ownSteps: Readonly<Record<string, readonly Step[]>> = {
  // The stored trace has a record, which an unclean election may lose. A crash removes the follower from the ISR without one.
  "KAFKA-6835": [
    { action: "CrashBroker", choice: { broker: 1 } },
    { action: "ExpireLostSession", choice: { client: "broker1" } },
    { action: "CrashBroker", choice: { broker: 2 } },
    { action: "ExpireLostSession", choice: { client: "broker2" } },
    { action: "RestartBroker", choice: { broker: 1 } },
    { action: "AllowUncleanElection", choice: { broker: 1, topic: "orders" } },
  ],
  // The stored trace has one broker. With three, the response to lose comes at another step.
  "leaderless-partition": [
    { action: "CreateTopic", choice: { broker: 1, topic: "payments", startIndex: 0 } },
    ...[serve, handle, handle, serve, handle, serve],
    { action: "CutLink", choice: { from: "zk1", to: "broker1", inFlight: "dropped" } },
    { action: "HealLink", choice: { from: "zk1", to: "broker1" } },
  ],
  // The stored trace has another name for the topic.
  "unknown-partition": [
    { action: "CutLink", choice: { from: "zk1", to: "broker1", inFlight: "kept" } },
    { action: "CreateTopic", choice: { broker: 1, topic: "payments", startIndex: 0 } },
    { action: "ExpireLostSession", choice: { client: "broker1" } },
    { action: "ShrinkIsrOfSlowFollower", choice: { leader: 2, follower: 3, partition: "payments-0" } },
  ],
  // The stored trace has another name for the site.
  "ZOOKEEPER-3756": [{ action: "CutSite", choice: { site: "remote" } }],
}

const newTopic = '"payments":{"replicationFactor":3,"minInsyncReplicas":1,"exists":false'

/** Each bug with the alternatives that it needs, as a part of their settings. The other lists pick what is nearest to the stored trace. */
const cases = [
  // The fix of KAFKA-7362 also replaces a leader that is no longer a replica, so a check blames that bug.
  { id: "KAFKA-14808", needs: ["kafka.brokers=4"], unfixed: "KAFKA-7362" },
  { id: "KAFKA-9478", needs: ["kafka.brokers=4", "reassignsThroughZooKeeper"] },
  { id: "KAFKA-6835", needs: ["altersUncleanElection"] },
  { id: "leaderless-partition", needs: [newTopic] },
  { id: "unknown-partition", needs: [newTopic] },
  { id: "ZOOKEEPER-3756", needs: ["sites="] },
]

test.each(cases)("$id violates its property in a cluster of `vary`, and not with its fix", ({ id, needs, unfixed }) => {
  const bug = readBugEntry(id, join(packageRoot, "spec/bugs")) as Bug
  const plan = blindPlan(bug, 1)
  const trace = readStoredTrace(`bugs/${id}`)
  const picks = newNearestCluster(plan)(trace.config).map((nearest, list) => {
    const needed = plan.variations[list]?.findIndex((settings) =>
      settings.some(({ text }) => needs.some((part) => text.includes(part))),
    )
    return needed === undefined || needed < 0 ? nearest : needed
  })
  // Delivering messages at once only leaves out some runs of that cluster.
  const prompt = partAt(trace.config, ["prompt"])
  const fixedBugs = listKnownBugs(plan).filter((other) => other !== unfixed)
  const spec = { picks, settings: prompt === undefined ? {} : { prompt }, fixedBugs }
  function violatedIn(config: unknown): string | undefined {
    const { model, properties } = requireCluster(newClusterBuilders({ ...plan, config }).build, spec)
    return retrace(model, properties, { ...trace, steps: ownSteps[id] ?? trace.steps })?.property
  }
  const fixed = applyOverrides(plan.system, plan.config, findFix(bug, plan.system, plan.config))
  expect([violatedIn(plan.config), violatedIn(fixed)]).toEqual([bug.property, undefined])
})
