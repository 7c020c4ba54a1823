import type { NodeAdapter, NodeEvent } from "quorate"
import { expect, test } from "vitest"
import { replayEvents } from "../helpers/node-runs.ts"

interface State {
  readonly version: number
  readonly values: readonly number[]
  readonly voters: readonly number[]
}

interface Options {
  /** Node 2 never learns of a change. */
  readonly staleVoters?: boolean
  /** Node 2 learns of a change only after so many further messages. */
  readonly lag?: number
}

/** Node 1 always leads, and commits at once. The others fetch its state. As in Kafka, it adds only a node that has fetched. */
const fetching = ({ staleVoters, lag = 0 }: Options = {}): NodeAdapter<State | "fetch"> => ({
  subject: "nodes",
  electionTicks: 4,
  startNode({ id, voters, send }) {
    let state: State = { version: 0, values: [], voters }
    const past = [voters]
    const fetchers = new Set<number>()
    function change(part: Partial<State>) {
      state = { ...state, ...part, version: state.version + 1 }
    }
    return {
      tick: () => id === 1 || send(1, "fetch", "fetch"),
      receive(message, from) {
        if (message === "fetch") {
          fetchers.add(from)
          return send(from, state, "state")
        }
        if (message.version > state.version) state = message
        if (!staleVoters) past.push(state.voters)
      },
      write(value, respond) {
        if (id === 1) change({ values: [...state.values, value] })
        respond(id === 1 ? "acknowledged" : "rejected")
      },
      addVoter: (target) => fetchers.has(target) && change({ voters: [...state.voters, target] }),
      removeVoter: (target) => change({ voters: state.voters.filter((voter) => voter !== target) }),
      status: () => ({
        role: id === 1 ? "leader" : "follower",
        epoch: 1,
        committed: state.values,
        voters: id === 2 ? (past.at(-1 - lag) ?? voters) : state.voters,
      }),
    }
  },
})

const replay = (adapter: NodeAdapter, nodes: number, ...events: readonly Omit<NodeEvent, "id">[]) =>
  replayEvents(adapter, nodes, events)

const add = { op: "addVoter", node: 1, peers: [], target: 3, catchUp: true } as const
const wait = { op: "wait", node: 1, peers: [2, 3], count: 4 } as const
const recover = { op: "recover", node: 1, peers: [2, 3] } as const

test("a voter that commits, but keeps other voters than its leader, violates voters-agree", async () => {
  expect((await replay(fetching({ staleVoters: true }), 2, add, recover)).violations[0]).toMatchObject({
    rule: "voters-agree",
    detail: "Node 2 commits new writes, but still has the voters [1,2]. Its leader 1 has the voters [1,2,3].",
  })
  expect((await replay(fetching(), 2, add, recover)).verdict).toBe("passed")
})

test("a voter may learn of a change late, and a removed node never", async () => {
  expect((await replay(fetching({ lag: 20 }), 2, add, recover)).verdict).toBe("passed")
  const remove = { op: "removeVoter", node: 1, peers: [], target: 2 } as const
  expect((await replay(fetching({ staleVoters: true }), 3, remove, recover)).verdict).toBe("passed")
})

test("a replay that ends with different voters fails only if they stay different", async () => {
  const stale = await replay(fetching({ staleVoters: true }), 2, add)
  expect(stale.violations[0]?.run.events.map(({ op }) => op)).toEqual(["addVoter", "recover"])
  expect(stale.text).toContain("a recovery was added")
  expect(await replay(fetching(), 2, add)).toMatchObject({ verdict: "passed", notes: [] })
})

test("a new voter is added only with time to catch up, which a replay gives if the file leaves that open", async () => {
  const run = (catchUp: boolean | undefined) => replay(fetching(), 2, { ...add, catchUp })
  expect(await run(true)).toMatchObject({ seen: { voterChanges: 1 }, notes: [] })
  expect((await run(false)).seen?.voterChanges).toBe(0)
  expect(await run(undefined)).toMatchObject({
    seen: { voterChanges: 1 },
    notes: [expect.stringContaining("catch up")],
  })
})

test("a run without catchUp that fails shows its own failure", async () => {
  const {
    violations: [difference],
    notes,
  } = await replay(fetching(), 3, { ...add, target: 4, catchUp: undefined }, { ...recover, node: 2, peers: [3, 4] })
  expect(difference?.timeline[1]?.event).toBe("Node 1 is asked to add voter 4.")
  expect(notes).toEqual([])
})

test("a recovery counts on a new voter only once its addition has settled", async () => {
  const needsNewVoter = { ...recover, peers: [3] }
  const verdictAfter = async (...events: Omit<NodeEvent, "id">[]) =>
    (await replay(fetching(), 2, add, ...events, needsNewVoter)).verdict
  expect(await verdictAfter(wait, wait)).toBe("passed")
  // Node 2 learns of the change during the first wait.
  expect(await verdictAfter(wait)).toBe("undecided")
  expect(await verdictAfter(wait, { ...wait, count: 3 })).toBe("undecided")
  expect(await verdictAfter(wait, { ...wait, hops: 1 })).toBe("undecided")
  expect(await verdictAfter(wait, { ...wait, peers: [3] })).toBe("undecided")
})

test("a recovery does without a removed voter only once its removal has settled", async () => {
  const remove = { op: "removeVoter", node: 1, peers: [], target: 4 } as const
  const twoOfThree = { ...recover, peers: [2] }
  expect((await replay(fetching(), 4, remove, wait, wait, twoOfThree)).verdict).toBe("passed")
  expect((await replay(fetching(), 4, remove, twoOfThree)).verdict).toBe("undecided")
})

test("a recovery may count on a voter that is leaving, if its nodes are a majority with and without that voter", async () => {
  const remove = { op: "removeVoter", node: 1, peers: [], target: 4 } as const
  expect((await replay(fetching(), 4, remove, { ...recover, peers: [2, 4] })).verdict).toBe("passed")
  expect((await replay(fetching(), 5, remove, { ...recover, peers: [2, 4] })).verdict).toBe("undecided")
})
