import { mkdirSync } from "node:fs"
import { join } from "node:path"
import {
  type ImplementationOptions,
  type NodeAdapter,
  type NodeHost,
  type SteppedNode,
  testImplementation,
} from "quorate"
import { expect, test } from "vitest"
import { raftAdapter } from "../../examples/raft/adapter.ts"
import type { Bug } from "../../examples/raft/raft.ts"
import { toyRoot } from "../helpers/toy-io.ts"

const root = toyRoot()
const few = { runs: 10 }

type Change = (node: SteppedNode, host: NodeHost) => Partial<SteppedNode>

const changing = (changes: readonly Change[], bug?: Bug): NodeAdapter => ({
  ...raftAdapter(),
  async startNode(host) {
    let node = await (raftAdapter(bug) as NodeAdapter).startNode(host)
    for (const change of changes) node = { ...node, ...change(node, host) }
    return node
  },
})

const failsAtRead: Change = (_, { id }) => ({
  read() {
    throw new Error(`node ${id} cannot read`)
  },
})

const failsAtLateWrite: Change = (node) => ({
  write(value, respond) {
    if (value > 12) throw new Error(`no room for ${value}`)
    node.write(value, respond)
  },
})

/** After that step, the node shows a value that nobody wrote. */
const corruptsAt =
  (op: "snapshot" | "crash"): Change =>
  (node, host) => {
    const disk = host.disk(() => ({})) as { isCorrupt?: boolean }
    return {
      [op]() {
        disk.isCorrupt = true
      },
      status: async () => ({ ...(await node.status()), ...(disk.isCorrupt && { committed: [999] }) }),
    }
  }

async function save(name: string, adapter: NodeAdapter, options: ImplementationOptions = few): Promise<string> {
  const file = join(root, name)
  expect((await testImplementation(adapter, { ...options, save: file })).verdict).toBe("violated")
  return file
}

test("a run goes on past a known failure of a node, and the report counts it", async () => {
  const adapter = changing([failsAtRead])
  const known = await save("read.json", adapter)
  const report = await testImplementation(adapter, { ...few, known })
  const [{ runs = 0, cutShort = 0 } = {}] = report.known ?? []
  expect(report).toMatchObject({ verdict: "passed", cutShort, known: [{ file: known, rule: "no-node-fails" }] })
  expect(report.tolerated).toMatchObject([{ property: "no-node-fails", because: "accepted", file: known }])
  expect(cutShort).toBeLessThan(runs)
  expect(report.text).toMatch(/^✓ passed: only known failures.*read.json +no-node-fails +hit in \d+ runs/s)
})

test("a known failure hides no other failure of a node, and the new run replays on its own", async () => {
  const known = await save("read.json", changing([failsAtRead]))
  const both = changing([failsAtRead, failsAtLateWrite])
  const {
    violations: [difference],
  } = await testImplementation(both, { ...few, known })
  expect(difference?.detail).toContain("no room for 13")
  expect((await testImplementation(both, { replay: difference?.file })).violations[0]?.detail).toBe(difference?.detail)
})

test("shrinking keeps the failure, although another one has a shorter run", async () => {
  const failsAtEarlyWrite: Change = (node) => ({
    async write(value, respond) {
      if (value === 1 && (await node.status()).epoch === 0) throw new Error("not ready")
      node.write(value, respond)
    },
  })
  const adapter = changing([failsAtLateWrite, failsAtEarlyWrite])
  expect((await testImplementation(adapter, { ...few, shrinkRuns: 0 })).violations[0]?.detail).toContain("no room")
  expect((await testImplementation(adapter, few)).violations[0]?.detail).toContain("no room")
})

test("two bugs with the same message are told apart by the faults that they need", async () => {
  const ofSnapshot = await save("alike/snapshot.json", changing([corruptsAt("snapshot")]))
  const both = changing([corruptsAt("snapshot"), corruptsAt("crash")])
  const found = await testImplementation(both, { ...few, known: ofSnapshot, save: join(root, "alike/crash.json") })
  expect(found.violations[0]?.run.events.map(({ op }) => op)).toEqual(["crash"])
  expect(found.notes).toEqual([expect.stringContaining("fails in the same way, but with a snapshot")])
  // Nearly every long run has a snapshot or a crash, and would be cut short.
  expect((await testImplementation(both, { ...few, depth: 12, known: join(root, "alike") })).verdict).toBe("passed")
})

test("a bug that needs a snapshot is not hidden by one that needs less", async () => {
  const needsBoth: Change = (node, host) => {
    const disk = host.disk(() => ({})) as { hasSnapshot?: boolean; isCorrupt?: boolean }
    return {
      snapshot() {
        disk.hasSnapshot = true
      },
      crash() {
        disk.isCorrupt = host.id === 1 || disk.hasSnapshot === true
      },
      status: async () => ({ ...(await node.status()), ...(disk.isCorrupt && { committed: [999] }) }),
    }
  }
  const known = await save("crash.json", changing([(node, host) => ({ ...needsBoth(node, host), snapshot() {} })]))
  const {
    violations: [difference],
    notes,
  } = await testImplementation(changing([needsBoth]), { runs: 30, known })
  expect(difference?.run.events.map(({ op }) => op)).toEqual(["snapshot", "crash"])
  expect(notes).toEqual([expect.stringContaining("but without a snapshot")])
})

test("a file that no longer fails is named, and matches no failure", async () => {
  const known = await save("read.json", changing([failsAtRead]))
  const report = await testImplementation(changing([failsAtLateWrite]), { ...few, known })
  expect(report).toMatchObject({ verdict: "violated", known: [{ reproduces: false, runs: 0 }] })
  expect(report.text).toContain("does not fail with this adapter")
})

test("a check whose runs are all cut short is undecided", async () => {
  const adapter = changing([() => ({ write() {} })])
  const known = await save("stall.json", adapter, { runs: 1 })
  expect(await testImplementation(adapter, { runs: 1, known })).toMatchObject({ verdict: "undecided", cutShort: 3 })
})

test("a known failure that cannot be used is an error", async () => {
  const known = await save("read.json", changing([failsAtRead]))
  const empty = join(root, "empty")
  mkdirSync(empty)
  const check = (options: ImplementationOptions, ...changes: Change[]) => testImplementation(changing(changes), options)
  await expect(check({ known: empty })).rejects.toThrow("found no .json file")
  await expect(check({ known: join(root, "missing.json") })).rejects.toMatchObject({ code: "FILE" })
  await expect(check({ known, replay: known })).rejects.toThrow("the option known would have no effect")
  const hasTypo = () => ({ read: () => Promise.reject(new TypeError("a typo")) })
  await expect(check({ known }, hasTypo)).rejects.toThrow(`in the known run ${known}`)
})
