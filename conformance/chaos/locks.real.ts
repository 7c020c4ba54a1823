import { join } from "node:path"
import { test } from "vitest"
import { assertLocks, testLocks } from "../../src/index.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"
import { installLockProgram, lockBugs } from "../locks/bugs.ts"

const scheduler = installProgram(libraries.kazoo, join(packageRoot, "examples/chaos/scheduler.py"))
const turns = installLockProgram(lockBugs["go-zookeeper-229"], false)

test.concurrent("the example has two leaders, and its fixed version passes the same fault", async ({ expect }) => {
  const { failure } = await testLocks(scheduler, { faults: ["silence"], parallel: 2 })
  expect(failure).toMatchObject({ promise: "one-leader", plan: [{ kind: "silence" }] })
  await assertLocks([...scheduler, "fixed"], { plan: failure?.plan, runs: 1 })
})

test.concurrent("the sweep finds the request after which go-zookeeper leaves its node", async ({ expect }) => {
  const { failure } = await testLocks(turns, { faults: ["lose-request"], timeout: 10 })
  expect(failure).toMatchObject({ promise: "leads-again", plan: [{ kind: "lose-request" }] })
})
