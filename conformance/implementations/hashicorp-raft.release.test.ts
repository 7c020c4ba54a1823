import { execFileSync } from "node:child_process"
import { readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, expect, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { quorateLive, toyRoot } from "../../test/helpers/toy-io.ts"

const root = toyRoot()
const example = join(packageRoot, "examples/hashicorp-raft")
const known = join(example, "known")
const program = join(root, "hashicorp-raft")

const go = (...args: string[]): string => execFileSync("go", args, { cwd: example, encoding: "utf8", stdio: "pipe" })

/** Takes the random choices out of Go's runtime. Without it, the same seed makes other runs each time. */
let overlay: string

beforeAll(() => {
  overlay = `-overlay=${go("run", "./overlay", join(root, "overlay")).trim()}`
  go("build", overlay, "-buildvcs=false", "-o", program, ".")
})

async function check(flags: readonly string[], ...options: string[]) {
  const { out, err } = await quorateLive(root, ["test", "--adapter", "--json", ...flags, "--", program, ...options])
  expect(out, err).not.toBe("")
  return JSON.parse(out)
}

test("the library alone shows each of its bugs, and no control does", () => {
  const output = go("test", overlay, "-vet=off", "-cpu=1", "-count=1", "-v", "./bugs")
  expect(output.match(/--- PASS: \w+\/bug/g)).toHaveLength(10)
  expect(output.match(/--- PASS: \w+\/control/g)).toHaveLength(10)
})

test.each(readdirSync(known))("the saved run %s violates its rule", async (name) => {
  const file = join(known, name)
  const { violated } = JSON.parse(readFileSync(file, "utf8"))
  expect((await check(["--replay", file])).violations[0].rule).toBe(violated)
})

test.each(["early-response", "non-voter-read"])("a barrier before each read avoids %s", async (name) => {
  expect((await check(["--replay", join(known, `${name}.json`)], "-barrier-reads")).violations[0]).toBeUndefined()
})

test("logs differ only if heartbeats bypass the main loop", async () => {
  const replay = ["--replay", join(example, "fast-heartbeat.json")]
  expect((await check(replay, "-fast-heartbeats")).violations[0]?.rule).toBe("committed-logs-agree")
  expect((await check(replay)).verdict).toBe("passed")
})

test("a run repeats although a select of the library has two ready cases", async () => {
  // When its append returns, the goroutine for node 2 can go on with the next write or with the transfer.
  const events = [
    { id: 1, op: "elect", node: 1, peers: [2, 3] },
    { id: 2, op: "write", node: 1, peers: [], count: 3 },
    { id: 3, op: "transferLeadership", node: 1, peers: [2, 3], target: 2 },
    { id: 4, op: "flush", node: 1, peers: [2, 3] },
  ]
  const file = join(root, "transfer.json")
  writeFileSync(
    file,
    JSON.stringify({ format: "quorate-implementation/2", subject: "nodes", nodes: 3, seed: 4, events }),
  )
  expect(await check(["--replay", file])).toMatchObject({ verdict: "passed", notes: [] })
})

test("a short check uses each step, hits a known bug, and finds nothing new", async () => {
  const report = await check(["--seed", "1", "--runs", "40", "--known", known])
  expect(report).toMatchObject({ verdict: "passed", leftOut: ["powerLoss", "changeVoters"], unused: [], notes: [] })
  expect(report.known.find(({ file }: { file: string }) => file.endsWith("stale-tail.json")).runs).toBeGreaterThan(0)
  const { operations, messages, seen } = report
  const counts = {
    learners: operations.addLearner,
    snapshots: messages.Snapshot,
    finishedReads: seen.finishedReads,
    finishedTransfers: seen.finishedTransfers,
    finishedVoterChanges: seen.finishedVoterChanges,
    matchIndexChecks: seen.matchIndexChecks,
    votesToKeep: seen.votesToKeep,
  }
  for (const [name, count] of Object.entries(counts)) expect(count, name).toBeGreaterThan(10)
})
