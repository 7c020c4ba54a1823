// Safra's termination detection on a ring of three nodes, after EWD998 in tlaplus/Examples.
import { action, afterHealing, always, withInitialStates } from "../../../src/index.ts"

type Id = 0 | 1 | 2
type Node = { isActive: boolean; isBlack: boolean; balance: number; inbox: number }
type Token = { at: Id; sum: number; isBlack: boolean }
/** The nodes are an array, or in the tuned model a record. */
type State = { nodes: Record<Id, Node>; token: Token }

const ids: Id[] = [0, 1, 2]
const both = [false, true]
const nodesAtStart = both.flatMap((isBlack) => both.map((isActive) => ({ isActive, isBlack, balance: 0, inbox: 0 })))
const ringsAtStart = nodesAtStart.flatMap((first) =>
  nodesAtStart.flatMap((second) =>
    nodesAtStart.map((third): [Node, Node, Node] => [{ ...first }, { ...second }, { ...third }]),
  ),
)

const probe = action<State>("Probe", {
  kind: "protocol",
  guard: ({ token, nodes }) =>
    token.at === 0 && (token.isBlack || nodes[0].isBlack || nodes[0].balance + token.sum > 0),
  effect(state) {
    state.token = { at: 2, sum: 0, isBlack: false }
    state.nodes[0].isBlack = false
  },
})

const pass = action<State>("Pass", {
  kind: "protocol",
  guard: ({ token, nodes }) => token.at > 0 && !nodes[token.at].isActive,
  effect({ token, nodes }) {
    const node = nodes[token.at]
    token.at--
    token.sum += node.balance
    token.isBlack ||= node.isBlack
    node.isBlack = false
  },
})

const send = (limit: number) =>
  action<State, { from: Id; to: Id }>("Send", {
    kind: "workload",
    choices: ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to }))),
    guard: ({ nodes }, { from, to }) => nodes[from].isActive && nodes[from].balance < limit && nodes[to].inbox < limit,
    effect({ nodes }, { from, to }) {
      nodes[from].balance++
      nodes[to].inbox++
    },
  })

const receive = action<State, Id>("Receive", {
  kind: "workload",
  choices: ids,
  guard: ({ nodes }, id) => nodes[id].inbox > 0,
  effect({ nodes }, id) {
    nodes[id].inbox--
    nodes[id].balance--
    nodes[id].isActive = true
    nodes[id].isBlack = true
  },
})

const rest = action<State, Id>("Rest", {
  kind: "workload",
  choices: ids,
  guard: ({ nodes }, id) => nodes[id].isActive,
  effect({ nodes }, id) {
    nodes[id].isActive = false
  },
})

function hasEnded({ nodes }: State): boolean {
  const all: Node[] = Array.isArray(nodes) ? nodes : Object.values(nodes)
  return all.every((node) => !node.isActive && node.inbox === 0)
}

function isDetected({ token, nodes }: State): boolean {
  const [first]: [Node] = Array.isArray(nodes) ? (nodes as Node[] as [Node]) : [nodes[0]]
  return token.at === 0 && !token.isBlack && token.sum + first.balance === 0 && !first.isBlack && !first.isActive
}

const properties = [
  always<State>({
    name: "no-false-alarm",
    says: "Termination is detected only once it holds",
    broken: (state) => (isDetected(state) && !hasEnded(state) ? {} : null),
  }),
  afterHealing<State>({
    name: "detected",
    says: "Termination is detected in the end",
    broken: (state) => (hasEnded(state) && !isDetected(state) ? {} : null),
  }),
]

/** The limit bounds each node's balance and inbox. The tuned model has a record of nodes, which it splits with `components`. */
export function ewd998(limit: number, { isTuned }: { readonly isTuned: boolean }) {
  const starts = ringsAtStart.flatMap((ring) =>
    ids.map((at): State => ({ nodes: isTuned ? { ...ring } : ring, token: { at, sum: 0, isBlack: true } })),
  )
  const model = withInitialStates<State>(starts, {
    name: "ewd998",
    actions: [probe, pass, send(limit), receive, rest],
    ...(isTuned && { components: { nodes: "eachField" } }),
  })
  return { model, properties }
}
