import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { type FailureCauseName, failureCauses } from "../../tools/chaos/report/fixes.ts"
import { type ChaosOptions, type FaultKind, type FaultPlan, runFaultPlan } from "../../tools/index.ts"
import { installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"

const logs = mkdtempSync(join(tmpdir(), "quorate-advice-"))
afterAll(() => rmSync(logs, { recursive: true }))

const at = (kind: FaultKind, trigger = "record", count = 2): FaultPlan => [{ kind, at: trigger, count }]
const killBefore = (api: string): FaultPlan => [{ kind: "kill", at: api, count: 2, beforeRequest: true }]
const compactAndKill: FaultPlan = [...at("compact"), ...at("kill", "OffsetCommit")]

const topics = { orders: 1, invoices: 1 }
const records = [..."abcdefgh"].map((letter) => ({ key: `order-${letter}`, value: `{"id":"order-${letter}"}` }))
const common: ChaosOptions = { logs, topics, records, brokers: 1, input: "orders", output: "invoices" }
const stored: ChaosOptions = { beforeRun: "touch {dir}/rows", results: "cat {dir}/rows" }
const changelog: ChaosOptions = {
  topics: { ...topics, changelog: { partitions: 1, settings: { "cleanup.policy": "compact" } } },
}
const counting: ChaosOptions = { ...changelog, expect: "baseline" }
const clean: ChaosOptions = { properties: ["clean-rebalance"] }
const exact: ChaosOptions = { properties: ["exactly-once"] }
const sameKey = records.map((record) => ({ ...record, key: "shop" }))
const load = `node -e '(async () => { for (const n of "1234") await fetch(process.argv[1], { method: "POST", body: "order-" + n }) })()' http://127.0.0.1:{port}`

/** A loss is certain once it is committed, so its run need not wait long. */
const lossTimeout = 1

interface Trial {
  readonly plan: FaultPlan
  readonly options?: ChaosOptions
  /** For a bug that ends in a stall. The fixed program gets the default. */
  readonly timeout?: number
}

/** The longest come first. */
const trials: Record<FailureCauseName, Trial> = {
  "short-poll-interval": { plan: at("slow"), options: { slow: 3.5 } },
  "stale-assignment": { plan: at("expire-member", "OffsetCommit"), timeout: 8 },
  "counted-restore": { plan: compactAndKill, options: changelog, timeout: 4 },
  "compacted-changes": { plan: compactAndKill, options: counting },
  "unsafe-state": { plan: at("kill", "OffsetCommit"), options: counting },
  "endless-retry": { plan: at("poison"), timeout: 4 },
  "dead-loop": { plan: at("fail"), timeout: 4 },
  "position-ahead": { plan: at("fail"), timeout: 9 },
  "unreplicated-write": { plan: at("crash-broker", "Produce"), options: { brokers: 3 } },
  "no-position": { plan: killBefore("Produce") },
  "reset-to-latest": { plan: at("fail", "record", 1) },
  "no-rewind": { plan: at("fail") },
  "dual-write": { plan: killBefore("Produce"), options: { ...stored, expect: "each-output" } },
  "early-response": { plan: at("fail"), options: { input: undefined, records: undefined, load } },
  "early-acknowledgement": { plan: at("fail"), options: { input: undefined, records: undefined } },
  "swallowed-error": { plan: at("fail") },
  "early-commit": { plan: killBefore("Produce") },
  "unchecked-send": { plan: at("fail") },
  "unfinished-shutdown": { plan: at("stop", "OffsetCommit", 1) },
  "silent-exit": { plan: at("fail") },
  "own-offset": { plan: at("stop", "Produce"), options: clean },
  "no-final-commit": { plan: at("stop", "Produce"), options: clean },
  "concurrent-keys": { plan: at("fail"), options: { properties: ["order"], records: sameKey } },
  "repeated-insert": { plan: killBefore("OffsetCommit"), options: { ...stored, ...exact, output: undefined } },
  "no-transaction": { plan: at("kill", "Produce"), options: exact },
  "no-idempotence": { plan: at("lose-response", "Produce"), options: exact },
}

test.concurrent.for(Object.keys(trials) as FailureCauseName[])(
  "the bug %s gets its advice, and the advised fix passes",
  async (name, { expect }) => {
    const { plan, options, timeout } = trials[name]
    const command = [...installProgram(libraries.librdkafka, join(packageRoot, "conformance/chaos/advice.py")), name]
    const [buggy, fixed] = await Promise.all([
      runFaultPlan(command, plan, { ...common, ...options, lossTimeout, timeout }),
      runFaultPlan([...command, "fixed"], plan, { ...common, ...options }),
    ])
    expect(buggy.failure?.fix, buggy.failure?.timeline.join("\n") ?? buggy.reason).toBe(failureCauses[name].fix)
    expect(fixed, fixed.failure?.timeline.join("\n") ?? fixed.reason).toMatchObject({ verdict: "passed", fired: plan })
  },
)
