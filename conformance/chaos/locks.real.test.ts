import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { hasFailed } from "../../tools/chaos/core/finished-run.ts"
import { buildLockFailure } from "../../tools/chaos/locks/evidence.ts"
import { lockFixes } from "../../tools/chaos/locks/fixes.ts"
import type { LockTimeLimits } from "../../tools/chaos/locks/judge/events.ts"
import { type LockRun, runLockPlan } from "../../tools/chaos/locks/run/run-plan.ts"
import { createLockSetup } from "../../tools/chaos/locks/setup.ts"
import type { LockFault, LockOptions } from "../../tools/chaos/locks/types.ts"
import { assertLocks, testLocks } from "../../tools/index.ts"
import { reservePorts } from "../../tools/wire/ports.ts"
import { installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"
import { installLockProgram, lockBugs } from "../locks/bugs.ts"

const scheduler = installProgram(libraries.kazoo, join(packageRoot, "examples/chaos/scheduler.py"))
const turns = installLockProgram(lockBugs["go-zookeeper-229"], false)

test.concurrent("the example has two leaders, and its fixed version passes the same fault", async ({ expect }) => {
  const { failure } = await testLocks(scheduler, { faults: ["silence"], parallel: 2 })
  expect(failure).toMatchObject({ property: "one-leader", plan: [{ kind: "silence" }] })
  await assertLocks([...scheduler, "fixed"], { plan: failure?.plan, runs: 1 })
})

test.concurrent("the sweep finds the request after which go-zookeeper leaves its node", async ({ expect }) => {
  const { failure } = await testLocks(turns, { faults: ["lose-request"], timeout: 10 })
  expect(failure).toMatchObject({ property: "leads-again", plan: [{ kind: "lose-request" }] })
})

const advised = installProgram(libraries.kazoo, join(packageRoot, "conformance/locks/programs/advised.py"))
const generous: LockTimeLimits = { session: 4, gap: 0.2, turn: 0, overlap: 6, timeout: 30, start: 120 }
const brief: LockTimeLimits = { ...generous, overlap: 2, timeout: 4 }
const byWork: LockOptions = { leading: /works (?<token>\d+)/, ready: "waits" }
const byTerms: LockOptions = { elected: /elected (?<token>\d+)/, revoked: "revoked", ready: "waits" }
const handover: LockFault = { kind: "remove-instance" }

/** One run, without calibration and reruns. */
async function runAdvised(args: readonly string[], options: LockOptions, limits: LockTimeLimits): Promise<LockRun> {
  const setup = { ...createLockSetup([...advised, ...args], options), limits }
  const logFolder = await mkdtemp(join(tmpdir(), "quorate-advice-"))
  const order = { plan: options.plan ?? [], run: 1, index: 0, logFolder, onStep() {} }
  return runLockPlan(setup, order).finally(() => rm(logFolder, { recursive: true }))
}

const variants: Record<keyof typeof lockFixes | "busy-leader", LockOptions> = {
  "ignored-silence": { ...byTerms, plan: [{ kind: "silence" }] },
  "busy-leader": { ...byWork, plan: [{ kind: "silence" }] },
  "ignored-expiry": { ...byTerms, plan: [{ kind: "pause" }] },
  "weak-token": { ...byTerms, plan: [handover] },
  "persistent-node": { ...byWork, plan: [handover] },
  "orphaned-node": { ...byWork, plan: [{ kind: "lose-response", at: { api: "create", from: 1, count: 2 } }] },
  "missing-parent": { ...byWork, plan: [handover, { kind: "expire-session" }] },
  "no-new-claim": { ...byWork, plan: [handover, { kind: "expire-session" }] },
  "missed-deletion": {
    leading: "works",
    plan: [{ kind: "expire-session", on: 1, at: { api: "getChildren", from: 2, count: 1 } }],
  },
  "lost-watch": { ...byWork, plan: [{ kind: "disconnect", on: 2 }, handover] },
  "foreign-delete": { ...byWork, plan: [{ kind: "expire-session" }] },
  "adopted-node": {
    leading: "works",
    plan: [
      { kind: "lose-response", at: { api: "create", from: 1, count: 2 } },
      { kind: "quorum-loss", withPrevious: true },
    ],
  },
  "no-second-look": { ...byWork, plan: [{ kind: "add-instance" }, { ...handover, on: 2 }] },
}

test.concurrent.for(Object.entries(variants))(
  "%s gets advice, and passes with it",
  async ([name, options], { expect }) => {
    const [faulty, fixed] = await Promise.all([
      runAdvised([name], options, brief),
      runAdvised([name, "fixed"], options, generous),
    ])
    const bug = name === "busy-leader" ? "ignored-silence" : (name as keyof typeof lockFixes)
    const failure = hasFailed(faulty) ? buildLockFailure(faulty, createLockSetup(advised, options)) : faulty.undecided
    expect(failure).toHaveProperty("fix", lockFixes[bug])
    expect(fixed.violation ?? fixed.undecided).toBeUndefined()
    expect(fixed.fired).toEqual(options.plan)
  },
)

test
  .runIf(process.platform === "linux")
  .concurrent("on a fixed port, a fault hits only its instance", async ({ expect }) => {
    const { ports, release } = await reservePorts(1)
    const [port] = ports
    const env = { ZOOKEEPER_CONNECT: `127.0.0.1:${port}` }
    const options: LockOptions = { ...byWork, zookeeper: 1, port, env, plan: [{ kind: "expire-session", on: 2 }] }
    const run = await runAdvised(["none"], options, generous).finally(release)
    expect(run.violation ?? run.undecided).toBeUndefined()
    expect(run.events.sessionEnd).toMatchObject([{ instance: "instance 2" }])
  })
