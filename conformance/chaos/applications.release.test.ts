import { join } from "node:path"
import { test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { runFaultPlan } from "../../tools/index.ts"
import { installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"
import { applicationBugs, testApplicationBug } from "./application-bugs.ts"
import { type ClientBug, clientBugs, installClientProgram, showsBug } from "./client-bugs.ts"

test.concurrent.for([
  ["faulty", { failure: { property: "same-as-baseline" } }],
  ["fixed", { verdict: "passed" }],
] as const)("the %s counter restores from a compacted changelog", async ([argument, result], { expect }) => {
  const command = [...installProgram(libraries.librdkafka, join(packageRoot, "examples/chaos/counting.py")), argument]
  const plan = [
    { kind: "compact", at: "record", count: 12 },
    { kind: "kill", at: "Produce", count: 1 },
  ] as const
  const topics = { "counts-changelog": { partitions: 3, settings: { "cleanup.policy": "compact" } } }
  const run = await runFaultPlan(command, plan, {
    input: "orders",
    output: "counts",
    expect: "baseline",
    topics,
    timeout: 10,
  })
  expect(run).toMatchObject({ ...result, fired: plan })
})

test.concurrent.for(["own-offset", "latest"])(
  "the bug %s is found, and its fixed version is not blamed",
  async (name, { expect }) => {
    const { failure, ...rest } = await testApplicationBug(name, false, { parallel: 4, faults: ["kill", "stop"] })
    expect(failure?.property, JSON.stringify(rest)).toBe(applicationBugs[name]?.[1])
    expect((await testApplicationBug(name, true, { plan: failure?.plan, runs: 2 })).failure).toBeUndefined()
  },
)

test.concurrent("on a fixed port, a second instance waits for the restart of the first", async ({ expect }) => {
  const plan = (["stop", "second-instance"] as const).map((kind) => ({ kind, at: "record", count: 1 }))
  const options = { input: "orders", output: "invoices", port: 9792 }
  const command = [...installProgram(libraries.librdkafka, join(packageRoot, "conformance/chaos/mistakes.py")), "fixed"]
  expect(await runFaultPlan(command, plan, options)).toMatchObject({ verdict: "passed", fired: plan })
})

test.concurrent("transactions give exactly one output through kills and timeouts", async ({ expect }) => {
  const command = installClientProgram(
    { library: "confluent-kafka", program: "exactly-once.py" },
    libraries.librdkafka.version,
  )
  const plan = [
    { kind: "expire-transaction", at: "EndTxn", count: 2 },
    { kind: "kill", at: "Produce", count: 3 },
  ] as const
  expect(
    await runFaultPlan(command, plan, { input: "orders", output: "invoices", properties: ["exactly-once"] }),
  ).toMatchObject({ verdict: "passed", fired: plan })
})

test("only the faulty release of a client shows its bug", async ({ expect }) => {
  const bug = clientBugs["franz-go-1217"] as ClientBug
  const runs = await Promise.all(
    bug.versions
      .map((version) => installClientProgram(bug, version))
      .map((command) => runFaultPlan(command, [{ kind: "hold-followers", at: "Produce", count: 4 }], bug.options)),
  )
  expect(runs.map((run) => showsBug(bug, run))).toEqual([true, false])
})
