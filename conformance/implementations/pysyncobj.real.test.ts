import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, expect, onTestFinished, test } from "vitest"
import { AdapterProgram } from "../../src/adapters/connect/program.ts"
import type { StepOutput } from "../../src/adapters/protocol/step-output.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { quorateLive, toyRoot } from "../../test/helpers/toy-io.ts"
import { installProgram } from "../clients/install.ts"

const root = toyRoot()
const example = (file: string): string => join(packageRoot, "examples/pysyncobj", file)
let adapter: readonly [string, ...string[]]

beforeAll(() => {
  const [name = "", version = ""] = readFileSync(example("requirements.txt"), "utf8").trim().split("==")
  adapter = installProgram({ name, version, isSourceOnly: true }, example("adapter.py"))
})

async function check(options: readonly string[], ...flags: string[]) {
  const { out, err } = await quorateLive(root, ["test", "--adapter", "--json", ...options, "--", ...adapter, ...flags])
  expect(out, err).not.toBe("")
  return JSON.parse(out)
}

const search = ["--nodes", "3", "--runs", "30", "--shrink-runs", "1"]

test("each known run fails as it was saved, and a check goes on past them", async () => {
  const { verdict, known } = await check(["--known", example("known"), "--seed", "1", "--runs", "5"])
  expect(verdict).toBe("passed")
  expect(known).toHaveLength(readdirSync(example("known")).length)
  for (const { file, reproduces } of known) expect(reproduces, file).toBe(true)
})

test("the saved run shows the stuck follower", async () => {
  const {
    violations: [difference],
  } = await check(["--replay", example("stuck-follower.json")], "--batch-bytes", "20")
  expect(difference?.rule).toBe("every-node-catches-up")
})

test("after a restart, a write gets the result of an earlier read", async () => {
  const { violations } = await check(["--replay", example("known/reused-request.json")])
  expect(violations).toMatchObject([
    { rule: "no-node-fails", detail: expect.stringContaining("result of another call") },
  ])
})

// No event breaks a connection between two messages of one step, so this test delivers each message itself.
test("a repeated snapshot loses an acknowledged write if the leader fails right after it", async () => {
  const program = new AdapterProgram(adapter, () => {})
  onTestFinished(() => program.close())
  const underWay: { from: number; to: number; message: unknown }[] = []
  async function take(op: string, node: number, fields = {}): Promise<StepOutput> {
    const [output] = (await program.send("steps", { steps: [{ op, node, ...fields }] })) as [StepOutput]
    for (const { to, message } of output.sent ?? []) underWay.push({ from: node, to, message })
    return output
  }
  const findNext = (from: number, to: number) => underWay.findIndex((one) => one.from === from && one.to === to)
  const deliver = (from: number, to: number) =>
    take("receive", to, { from, message: underWay.splice(findNext(from, to), 1)[0]?.message })
  async function exchange(a: number, b: number): Promise<void> {
    while (findNext(a, b) >= 0 || findNext(b, a) >= 0) await (findNext(a, b) >= 0 ? deliver(a, b) : deliver(b, a))
  }
  async function elect(node: number, voter: number): Promise<void> {
    for (let tick = 0; tick <= 10; tick += 1) if ((await take("tick", node)).role === "candidate") break
    await exchange(node, voter)
  }

  await program.send("start", { nodes: 3, seed: 1 })
  for (const node of [1, 2, 3]) await take("boot", node)
  await elect(1, 2)
  await take("write", 1, { request: 1 })
  await exchange(1, 2)
  await take("snapshot", 1)
  underWay.length = 0
  // Node 3 rejects an append and a heartbeat, and each rejection makes the leader send its snapshot.
  await take("write", 1, { request: 2 })
  await take("tick", 1)
  for (let count = 0; count < 2; count += 1) await deliver(1, 3)
  for (let count = 0; count < 2; count += 1) {
    await deliver(3, 1)
    await take("tick", 1)
  }
  // These are the two chunks of the first snapshot, and the append that follows it.
  for (let count = 0; count < 3; count += 1) await deliver(1, 3)
  await deliver(3, 1)
  expect((await deliver(3, 1)).responses).toEqual([{ request: 2, result: "acknowledged" }])
  for (let count = 0; count < 2; count += 1) await deliver(1, 3)
  underWay.length = 0
  await elect(2, 3)
  await take("write", 2, { request: 3 })
  await exchange(2, 3)
  expect(await take("tick", 2)).toMatchObject({ role: "leader", committed: [1, 3] })
  await program.send("stop", {})
})

/** An older snapshot takes back applied values before it loses any. */
const pastSnapshots = ["--known", example("known/repeated-snapshot.json"), "--skip-rule", "commits-only-grow"]

test("a search finds the lost write", async () => {
  // A read is a command in the log, so the same bug also makes it stale.
  const {
    violations: [difference],
  } = await check([...search, ...pastSnapshots], "--without", "read")
  expect(difference?.rule).toMatch(/^(acknowledged-writes-survive|committed-logs-agree)$/)
  expect(difference.run.events).toContainEqual(expect.objectContaining({ op: "snapshot" }))
})

test("a short search without snapshots passes", async () => {
  const report = await check(search, "--without", "snapshot")
  expect(report).toMatchObject({ verdict: "passed", runs: 30, unused: [], notes: [] })
  expect(report.seen.finishedReads).toBeGreaterThan(0)
})
