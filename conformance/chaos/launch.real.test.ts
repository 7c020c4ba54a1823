import { join } from "node:path"
import { test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { runFaultPlan } from "../../tools/index.ts"
import { installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"

const service = installProgram(libraries.librdkafka, join(packageRoot, "conformance/chaos/launched.py"))
const line = service.map((word) => `'${word}'`).join(" ")
const plan = [{ kind: "stop", at: "record", count: 3 }] as const
const output = "invoices"
const npmOptions = {
  output,
  env: { MANIFEST: JSON.stringify({ scripts: { start: line } }) },
  beforeRun: 'echo "$MANIFEST" > {dir}/package.json',
}

test.concurrent.for([
  ["a shell", ["sh", "-c", `${line}; true`], { output }],
  ["npm", ["npm", "start", "--no-update-notifier", "--prefix", "{dir}"], npmOptions],
  ["a log file", ["sh", "-c", `${line} >> {dir}/app.log 2>&1; true`], { output }],
  ["a log prefix", [...service, 'INFO {traceId=7} {"quorate":"processed","id":"%s"}'], {}],
  ["a JSON logger", [...service, '{"level":30,"span":{"id":7},"quorate":"processed","id":"%s"}'], {}],
] as const)("a correct service shuts down gracefully with %s", async ([, command, options], { expect }) => {
  const run = await runFaultPlan(command, plan, { input: "orders", properties: ["clean-rebalance"], ...options })
  expect(run, run.failure?.says ?? run.reason).toMatchObject({ verdict: "passed", fired: plan })
  expect(run.checks["clean-rebalance"]).toBeGreaterThan(0)
})
