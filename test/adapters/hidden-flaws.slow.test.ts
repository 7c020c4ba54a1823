// Flaws that a library's own status used to hide, the faults that only some runs have, and a flaw for each requirement of Raft.

import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import {
  type NodeAdapter,
  type NodeEvent,
  type NodeHost,
  type NodeStatus,
  type SteppedNode,
  testImplementation,
} from "quorate"
import { expect, test } from "vitest"
import { raftAdapter } from "../../examples/raft/adapter.ts"
import { productionAdapter } from "../../examples/raft/production-adapter.ts"
import { changeNodes, replayEvents } from "../helpers/node-runs.ts"
import { loadRaft, raftMutants, raftVariants } from "../helpers/raft-mutants.ts"
import { toyRoot } from "../helpers/toy-io.ts"

const root = toyRoot()
const quick = { runs: 40, shrinkRuns: 0, save: join(root, "run.json") }

type Change = (node: SteppedNode, host: NodeHost, isRestart: boolean) => Partial<SteppedNode>

function changed(base: NodeAdapter<never>, change: Change, settings = {}): NodeAdapter {
  const booted = new WeakSet<object>()
  return changeNodes({ ...(base as NodeAdapter), ...settings }, (node, host) => {
    const disk = host.disk(() => ({}))
    const isRestart = booted.has(disk)
    booted.add(disk)
    return change(node, host, isRestart)
  })
}

const plain = raftAdapter() as NodeAdapter<never>
const production = productionAdapter() as NodeAdapter<never>
const showing =
  (change: (status: NodeStatus, id: number) => Partial<NodeStatus>): Change =>
  (node, { id }) => ({
    async status() {
      const status = await node.status()
      return { ...status, ...change(status, id) }
    },
  })

const staysRecovering: Change = (node, host, isRestart) =>
  isRestart ? showing(() => ({ recovering: true }))(node, host, true) : {}

/** A learner gets no entries once no leader lists it. */
const dropsLearners: Change = (node, host, isRestart) => {
  const hides = showing(({ epoch }) => (epoch > 2 ? { learners: [] } : {}))(node, host, isRestart)
  return {
    ...hides,
    async receive(message, from) {
      const { epoch, learners = [] } = await node.status()
      if (epoch <= 2 || !learners.includes(host.id)) await node.receive(message, from)
    },
  }
}

const failsAfterSilence: Change = (node, { id, voters }) => {
  const silence = new Map<number, number>()
  return {
    async tick() {
      const { role } = await node.status()
      for (const peer of voters) silence.set(peer, role === "leader" && peer !== id ? (silence.get(peer) ?? 0) + 1 : 0)
      if (Math.max(...silence.values()) > 200) throw new Error("too many heartbeats are unanswered")
      return node.tick()
    },
    receive(message, from) {
      silence.set(from, 0)
      return node.receive(message, from)
    },
  }
}

test.each<[string, NodeAdapter, string, number]>([
  [
    "takes back applied values",
    changed(
      plain,
      showing(({ role }) => (role === "candidate" ? { committed: [] } : {})),
    ),
    "goes back from",
    40,
  ],
  ["stays recovering", changed(plain, staysRecovering), "is still recovering", 40],
  ["drops a learner", changed(production, dropsLearners), "no request has removed it", 300],
  [
    "drops a voter",
    changed(
      production,
      showing(({ voters = [] }, id) => ({ voters: voters.filter((one) => one !== 3 || id === 3) })),
    ),
    "no request has removed 3",
    40,
  ],
  ["fails in a long outage", changed(plain, failsAfterSilence), "too many heartbeats", 600],
])("a library that %s is violated", async (_, adapter, text, runs) => {
  const { violations } = await testImplementation(adapter, { ...quick, runs })
  expect(violations[0]?.detail).toContain(text)
})

test("a node that has not restarted cannot hide a forgotten vote by recovering", async () => {
  const hides = showing(({ raft }) => (raft?.votedFor ? {} : { recovering: true }))
  const adapter = changed(raftAdapter("vote-forgotten") as NodeAdapter<never>, hides)
  expect((await testImplementation(adapter, quick)).violations[0]?.rule).toBe("votes-and-epochs-are-kept")
})

test.each([
  [{}, true, undefined],
  [{ repeatsMessages: false }, false, "repeated messages"],
  [{ orderedLinks: true }, false, "reordered and repeated messages"],
  [{ orderedLinks: true, repeatsMessages: true }, true, "reordered messages"],
])("links with %j", async (settings, repeats, ruledOut) => {
  const { verdict, seen, text } = await testImplementation({ ...raftAdapter(), ...settings }, { runs: 15 })
  expect([verdict, Boolean(seen?.repeatedMessages), /Ruled out by the adapter: (.*)/.exec(text)?.[1]]).toEqual([
    "passed",
    repeats,
    ruledOut,
  ])
})

test("links without repeats still reorder", async () => {
  const check = async (bug: "duplicate-vote" | "stale-append-truncates") =>
    (await testImplementation({ ...raftAdapter(bug), repeatsMessages: false }, quick)).verdict
  expect([await check("duplicate-vote"), await check("stale-append-truncates")]).toEqual(["passed", "violated"])
})

test("a pass names each exemption, and each fault that never took effect", async () => {
  const { text, neverReached } = await testImplementation(
    { ...raftAdapter(), leaderReplacesVote: true },
    { runs: 1, depth: 1 },
  )
  expect(text).toContain("Allowed, as the adapter declares: a forgotten vote")
  expect(neverReached).toContain("a long outage of a follower")
})

const asserting = (text: string): NodeAdapter =>
  changed(plain, () => ({
    read() {
      throw new Error(text)
    },
  }))

test("a known run accepts only the failure that was saved with it", async () => {
  const file = join(root, "known.json")
  await testImplementation(asserting("the old bug"), { runs: 10, save: file })
  const check = async (text: string) =>
    (await testImplementation(asserting(text), { ...quick, runs: 10, known: file })).verdict
  expect([await check("the old bug"), await check("another assertion")]).toEqual(["passed", "violated"])

  const { violated, symptom: _, ...run } = JSON.parse(readFileSync(file, "utf8"))
  const rewrite = (keys: object) =>
    writeFileSync(file, JSON.stringify({ ...run, format: "quorate-implementation/1", ...keys }))
  rewrite({ violated })
  expect(await check("another assertion")).toBe("passed")
  rewrite({ violated: "logs-match" })
  expect(await check("the old bug")).toBe("violated")
  rewrite({ events: [{ id: 1, op: "read", node: 1, peers: [] }] })
  expect(await check("the old bug")).toBe("undecided")

  const named = join(root, "named.json")
  await testImplementation(asserting("the old bug"), { replay: file, save: named })
  expect(JSON.parse(readFileSync(named, "utf8"))).toMatchObject({ violated, symptom: "the old bug" })
})

/** Each message of a newer epoch restarts the election timer, as a refused request for a vote must not. */
const restartsTimer: Change = (node) => {
  let ticksToSkip = 0
  return {
    tick: () => (ticksToSkip-- > 0 ? undefined : node.tick()),
    async receive(message, from) {
      const before = await node.status()
      await node.receive(message, from)
      const { epoch, raft } = await node.status()
      if (epoch > before.epoch && !raft?.votedFor) ticksToSkip = 4
    },
  }
}

test("a stall that needs a slow clock says so, and synchronized clocks have none", async () => {
  const { violations } = await testImplementation(changed(plain, restartsTimer), quick)
  expect(violations[0]?.detail).toContain("is as fast as the others")
  const { text } = await testImplementation(changed(plain, restartsTimer, { synchronizedClocks: true }), { runs: 2 })
  expect(text).not.toContain("slow clock")
})

test("a replay is undecided if the status no longer shows what its rule is about", async () => {
  const forgets = raftAdapter("vote-not-saved") as NodeAdapter<never>
  const file = join(root, "vote.json")
  await testImplementation(forgets, { save: file })
  const hidden = [showing(() => ({ raft: { terms: [], commitIndex: 0 } })), staysRecovering]
  for (const hides of hidden)
    expect((await testImplementation(changed(forgets, hides), { replay: file })).verdict).toBe("undecided")
})

type WrittenRun = readonly Omit<NodeEvent, "id">[]

/** Runs of three nodes, for the mutants that a default check finds late or never. */
const writtenRuns: Readonly<Record<string, WrittenRun>> = {
  "newer-term-ignored": [
    { op: "elect", node: 1, peers: [2, 3] },
    { op: "transferLeadership", node: 1, peers: [3], target: 3, hops: 1 },
    { op: "recover", node: 1, peers: [2, 3], idle: true },
  ],
  "changes-overlap": [
    { op: "elect", node: 1, peers: [2, 3] },
    { op: "changeVoters", node: 1, peers: [], add: [4, 5], remove: [] },
    { op: "changeVoters", node: 1, peers: [4, 5], add: [], remove: [2, 3] },
    { op: "elect", node: 2, peers: [3], expiresLeases: true },
  ],
}

/** For speed, these mutants get only those runs of a default check that start with so many nodes. */
const clusterSizes: Readonly<Record<string, number>> = {
  "truncated-change-stays": 5,
  "unknown-candidate-ignored": 1,
  "removed-leader-counts": 1,
  "joint-counts-old-only": 4,
  "snapshot-newest-members": 4,
}

for (const [name, { of, edits, rules }] of Object.entries(raftMutants)) {
  const events = writtenRuns[name]
  if (events === undefined)
    test(`a default check finds the mutant ${name}`, async () => {
      const options = { nodes: clusterSizes[name], seed: 1, shrinkRuns: 0, save: quick.save }
      const { violations } = await testImplementation(loadRaft(of, edits), options)
      expect(rules).toContain(violations[0]?.rule)
    })
  else
    test(`a written run shows the mutant ${name}, and passes without it`, async () => {
      expect((await replayEvents(loadRaft(of, edits), 3, events)).violations[0]?.rule).toBe(rules[0])
      expect((await replayEvents(loadRaft(of), 3, events)).verdict).toBe("passed")
    })
}

test.each(Object.entries(raftVariants))("the variant %s passes without a mutant", async (_, variant) => {
  expect((await testImplementation(loadRaft(variant), { ...quick, runs: 30 })).verdict).toBe("passed")
})
