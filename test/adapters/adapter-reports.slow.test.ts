import { type NodeAdapter, testImplementation } from "quorate"
import { describe, expect, test } from "vitest"
import { raftAdapter } from "../../examples/raft/adapter.ts"
import { changeNodes, replayEvents } from "../helpers/node-runs.ts"

const raft: NodeAdapter = raftAdapter()
const election = { op: "elect", node: 1, peers: [2, 3] } as const
const write = { op: "write", node: 1, peers: [2, 3] } as const
const recovery = { op: "recover", node: 1, peers: [2, 3], idle: true } as const

/** Node 2 begins with `first` echoes in its first tick. Each causes `fanOut` more, for so many generations. */
const echoing = (first: number, fanOut: number, generations: number): NodeAdapter =>
  changeNodes(raft, (node, host) => {
    let hasBegun = host.id !== 2
    function echo(to: number, count: number, left: number) {
      for (let sent = 0; sent < count && left > 0; sent += 1) host.send(to, { left: left - 1 }, "echo")
    }
    return {
      tick() {
        if (!hasBegun) echo(1, first, generations)
        hasBegun = true
        return node.tick()
      },
      receive: (message, from) => {
        const { left } = message as { left?: number }
        return left === undefined ? node.receive(message, from) : echo(from, fanOut, left)
      },
    }
  })

describe("in a recovery", () => {
  test("a flood is named with its type and its backlog", async () => {
    const {
      violations: [difference],
    } = await replayEvents(echoing(1, 50, Number.POSITIVE_INFINITY), 3, [recovery])
    expect(difference?.rule).toBe("no-flood")
    expect(difference?.detail).toMatch(/^The nodes flood each other with echo\. .* \d{3},\d{3} are still under way/)
  })

  test("a flood that an earlier event has begun goes on, and a run that leaves it delayed says so", async () => {
    const adapter = echoing(300, 20, Number.POSITIVE_INFINITY)
    const start = { op: "wait", node: 2, peers: [1] } as const
    expect((await replayEvents(adapter, 3, [start, recovery])).violations[0]?.rule).toBe("no-flood")
    expect((await replayEvents(adapter, 3, [start])).notes).toEqual([
      expect.stringContaining("whether they are a flood"),
    ])
  })

  test.each([
    ["a burst in one step", echoing(150_000, 0, 1), 150_000],
    ["a burst that grows at first", echoing(50, 50, 3), 127_550],
    ["a backlog that neither grows nor ends", echoing(500, 1, Number.POSITIVE_INFINITY), 7000],
  ])("%s is no violation", async (_, adapter, echoesMin) => {
    const { verdict, messages } = await replayEvents(adapter, 3, [recovery])
    expect(verdict).toBe("passed")
    expect(messages?.echo).toBeGreaterThanOrEqual(echoesMin)
  })
})

test("a run that is not deterministic names the first step that differs, with both results", async () => {
  let writes = 0
  const adapter = changeNodes(raft, (node) => ({
    write: (value, respond) => (++writes === 1 ? node.write(value, respond) : respond("rejected")),
  }))
  const { notes } = await replayEvents(adapter, 3, [election, write])
  expect(notes[0]?.split("\n").slice(0, 3)).toEqual([
    expect.stringMatching(
      /^The adapter is not deterministic\..* first differed in step \d+, in event 2: write 1 at node 1\.$/,
    ),
    "The first time: leader in epoch 1; committed []; log 1@1; sends append to 2, append to 3",
    "The second time: leader in epoch 1; committed []; log empty; responds to 1: rejected",
  ])
})

test("a timeout shows the timeline, and the step of its request that hung", async () => {
  const adapter = changeNodes(raft, (node, { id }) => ({
    receive: (message, from) => (id === 3 ? new Promise(() => {}) : node.receive(message, from)),
  }))
  const error = await testImplementation(adapter, { nodes: 3, timeout: 0.5 }).catch((thrown) => thrown)
  expect(error.message).toMatch(/^The adapter failed in receive of [\w-]+ from \d at node 3: no response within 0.5 s/)
  expect(error.message).toMatch(/node 1 +node 2 +node 3\n +At the start/)
})

describe("a written run", () => {
  test.each([
    ["apend, which no node has sent; did you mean append?", { ...write, only: ["append-reply", "apend"] }],
    ["replicate, which no node has sent; valid: ", { ...write, only: ["replicate"] }],
    [
      "Vote, which no node has sent; did you mean vote?",
      { op: "deliver", node: 2, peers: [], messages: [{ from: 1, type: "Vote", sentIn: 1, position: 0 }] },
    ],
    ["hops would have no effect on the event crash", { op: "crash", node: 1, peers: [], hops: 1 }],
    ["count would have no effect without idle", { ...recovery, idle: false, count: 2 }],
    ["target would have no effect on the event write", { ...write, target: 2 }],
  ] as const)("is refused for %s", async (message, event) => {
    await expect(replayEvents(raft, 3, [election, event])).rejects.toMatchObject({
      code: "BAD_TRACE",
      message: expect.stringContaining(message),
    })
  })

  test("may name a further type that is never sent", async () => {
    const { verdict, notes } = await replayEvents(raft, 3, [election, { ...write, only: ["append", "snapshot"] }])
    expect([verdict, notes]).toEqual([
      "passed",
      ["Event 2 (write) names the message type snapshot, which no node has sent."],
    ])
  })
})

test.each([
  ["pre-vote-keeps-epoch", "preVote"],
  ["transfers-finish", "the step transferLeadership"],
])("skipping %s is refused if the adapter lacks %s", async (rule, missing) => {
  await expect(testImplementation(raft, { skipRules: [rule] })).rejects.toThrow(`only if the adapter has ${missing}`)
})

test("a misspelt step of a node is refused", async () => {
  const adapter = changeNodes(raft, () => ({ addvoter() {} }) as object)
  await expect(testImplementation(adapter)).rejects.toThrow("unknown method addvoter; did you mean addVoter?")
})
