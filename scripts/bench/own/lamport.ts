// Lamport's mutex for three nodes, after LamportMutex in tlaplus/Examples.
import { action, always, type Model } from "../../../src/index.ts"

type Id = 0 | 1 | 2
type Pair = { to: Id; from: Id }
type Message = { type: "request"; clock: number } | { type: "ack" } | { type: "release" }
type Node = {
  clock: number
  /** The clock of each node's open request, or 0. */
  requests: [number, number, number]
  acks: boolean[]
  isInside: boolean
}
type State = { nodes: Record<Id, Node>; links: Record<string, Message[]> }

const ids: Id[] = [0, 1, 2]
const others = (id: Id): Id[] => ids.filter((other) => other !== id)
const pairs: Pair[] = ids.flatMap((to) => others(to).map((from) => ({ to, from })))
const link = (state: State, from: Id, to: Id): Message[] => state.links[`${from}>${to}`] as Message[]
const newNode = (): Node => ({ clock: 1, requests: [0, 0, 0], acks: [false, false, false], isInside: false })

function broadcast(state: State, from: Id, message: Message): void {
  for (const to of others(from)) link(state, from, to).push(message)
}

const request = action<State, Id>("Request", {
  kind: "workload",
  choices: ids,
  guard: (state, id) => state.nodes[id].requests[id] === 0,
  effect(state, id) {
    const node = state.nodes[id]
    node.requests[id] = node.clock
    node.acks = ids.map((other) => other === id)
    broadcast(state, id, { type: "request", clock: node.clock })
  },
})

const receive = (maxClock: number) =>
  action<State, Pair>("Receive", {
    kind: "protocol",
    choices: pairs,
    guard(state, { to, from }) {
      const [message] = link(state, from, to)
      if (message === undefined) return false
      return message.type !== "request" || Math.max(message.clock, state.nodes[to].clock) < maxClock
    },
    effect(state, { to, from }) {
      const message = link(state, from, to).shift() as Message
      const node = state.nodes[to]
      if (message.type === "ack") node.acks[from] = true
      else if (message.type === "release") node.requests[from] = 0
      else {
        node.requests[from] = message.clock
        node.clock = Math.max(node.clock, message.clock) + 1
        link(state, to, from).push({ type: "ack" })
      }
    },
  })

const enter = action<State, Id>("Enter", {
  kind: "protocol",
  choices: ids,
  guard(state, id) {
    const { acks, requests, isInside } = state.nodes[id]
    const precedes = (other: Id): boolean =>
      requests[other] === 0 || requests[id] < requests[other] || (requests[id] === requests[other] && id < other)
    return !isInside && acks.every(Boolean) && others(id).every(precedes)
  },
  effect(state, id) {
    state.nodes[id].isInside = true
  },
})

const leave = action<State, Id>("Leave", {
  kind: "protocol",
  choices: ids,
  guard: (state, id) => state.nodes[id].isInside,
  effect(state, id) {
    const node = state.nodes[id]
    node.isInside = false
    node.requests[id] = 0
    node.acks.fill(false)
    broadcast(state, id, { type: "release" })
  },
})

const mutex = always<State>({
  name: "mutex",
  says: "At most one node is in the critical section",
  broken: (state) => (ids.filter((id) => state.nodes[id].isInside).length > 1 ? {} : null),
})

export function lamport(maxClock: number) {
  const model: Model<State> = {
    name: "lamport-mutex",
    initial: {
      nodes: { 0: newNode(), 1: newNode(), 2: newNode() },
      links: Object.fromEntries(pairs.map(({ from, to }) => [`${from}>${to}`, []])),
    },
    actions: [request, receive(maxClock), enter, leave],
  }
  return { model, properties: [mutex] }
}
