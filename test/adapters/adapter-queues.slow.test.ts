import { type NodeAdapter, testImplementation } from "quorate"
import { expect, test } from "vitest"
import { raftAdapter } from "../../examples/raft/adapter.ts"
import { productionAdapter } from "../../examples/raft/production-adapter.ts"
import { changeNodes, replayEvents } from "../helpers/node-runs.ts"

const raft: NodeAdapter = raftAdapter()
const few = { runs: 10 }

test("a queue keeps its order, and loses items only in a crash", async () => {
  const seen = { longest: 0, lost: 0 }
  const counting = changeNodes({ ...raft, queues: ["a", "b"] }, (node, host) => {
    const queues = ["a", "b"].map((name) => ({ name, added: 0, done: 0 }))
    let hasCrashed = false
    return {
      tick() {
        for (const queue of queues) {
          const number = ++queue.added
          seen.longest = Math.max(seen.longest, number - queue.done)
          host.enqueue(queue.name, () => {
            if (hasCrashed || number !== ++queue.done) throw new Error("out of order")
          })
        }
        return node.tick()
      },
      crash() {
        hasCrashed = true
        seen.lost += queues.filter(({ added, done }) => done < added).length
      },
      // Each run ends with a recovery of all nodes.
      stop() {
        if (queues.some(({ added, done }) => done < added)) throw new Error("an item is left")
      },
    }
  })
  expect((await testImplementation(counting, { runs: 60 })).text).toMatch(/^✓.*dequeue\s+\d/s)
  expect([seen.longest > 20, seen.lost > 0]).toEqual([true, true])
})

test("a counterexample shows what waits in a held queue, and what a crash loses", async () => {
  const {
    violations: [difference],
  } = await replayEvents(productionAdapter("apply-before-sync"), 1, [
    { op: "elect", node: 1, peers: [] },
    { op: "hold", node: 1, peers: [], queue: "disk" },
    { op: "write", node: 1, peers: [], count: 2 },
    { op: "release", node: 1, peers: [], queue: "disk", count: 1 },
    { op: "crash", node: 1, peers: [] },
    { op: "recover", node: 1, peers: [] },
  ])
  expect(difference?.rule).toBe("acknowledged-writes-survive")
  expect(difference?.timeline.slice(2, 6).map(({ event }) => event)).toEqual([
    "Node 1's disk queue stalls.",
    "Node 1 gets writes 1 and 2. Now waiting in node 1's disk queue: log (2 times). Write 1 is acknowledged. Write 2 is acknowledged.",
    "Node 1's disk queue does log, and stalls again.",
    "Node 1 crashes and restarts, and loses log from its disk queue.",
  ])
})

test("a custom step comes at its role, with another node as its target", async () => {
  const customSteps = { poke: { at: "follower" }, report: { at: "leader", hasTarget: true } } as const
  const stepping = (failing?: string) =>
    changeNodes({ ...raft, customSteps }, (node, { id, voters }) => ({
      async customStep(name, target) {
        const { role } = await node.status()
        const isRight =
          name === "poke"
            ? role === "follower" && !target
            : role === "leader" && target !== id && voters.includes(target ?? 0)
        if (!isRight || name === failing) throw new Error(`${name} fails`)
      },
    }))
  const { verdict, operations } = await testImplementation(stepping(), { runs: 40 })
  expect([verdict, (operations.poke ?? 0) > 20, (operations.report ?? 0) > 20]).toEqual(["passed", true, true])
  const {
    violations: [difference],
  } = await testImplementation(stepping("report"), few)
  expect(difference?.timeline.at(-1)?.event).toMatch(/^Node \d takes the step report for node \d\.$/)
  expect((await testImplementation(raft, { replay: difference?.file })).text).toMatch(
    /^\? .*needs the custom step report/s,
  )
})

test.each<[string, NodeAdapter]>([
  [
    "a name from the setting queues, found 'disk'",
    changeNodes(raft, (_, host) => ({ tick: () => host.enqueue("disk", () => {}) })),
  ],
  [
    "never run empty",
    changeNodes({ ...raft, queues: ["disk"] }, (_, host) => {
      const again = () => host.enqueue("disk", again)
      return { tick: again }
    }),
  ],
  ["a node with the method customStep", { ...raft, customSteps: { poke: {} } }],
  ["customSteps.crash: expected a name that no step of Quorate has", { ...raft, customSteps: { crash: {} } }],
  ["queues.0: expected a letter", { ...raft, queues: ["my disk"] }],
])("a mistake in an adapter is named: %s", async (message, adapter) => {
  await expect(testImplementation(adapter, { ...few, shrinkRuns: 0 })).rejects.toThrow(message)
})
