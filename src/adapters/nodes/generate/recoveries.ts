// Chooses the details of a random run's recoveries: the majority, the links that stay cut, and the requests to finish.

import type { NodeEvent } from "../../protocol/node-types.ts"
import { memberOperations } from "../../protocol/steps.ts"
import type { EventRecord, Simulation } from "../simulate/simulation.ts"
import { listBareMajorities } from "../simulate/voters.ts"
import type { Picker } from "./roles.ts"

export const asksForVoters = ({ asked }: EventRecord): boolean =>
  asked.some(({ op }) => op !== "transferLeadership" && op !== "addLearner")

export const hasAskedForVoters = ({ records }: Simulation): boolean => records.some(asksForVoters)

/**
 * Any bare majority that the requested voter changes leave. It is without the node `down`, unless every such majority
 * needs that node.
 */
export function pickBareMajority(simulation: Simulation, pick: Picker, down: number | undefined): readonly number[] {
  const all = listBareMajorities(simulation)
  const without = all.filter((group) => down === undefined || !group.includes(down))
  return pick(without.length > 0 ? without : all) ?? []
}

/** In some recoveries, one clock is slow. That matters most at the node with the best log, which has probably heard the most. */
export function pickSlowClock(simulation: Simulation, group: readonly number[], pick: Picker): number | undefined {
  if (simulation.settings.synchronizedClocks || group.length < 2) return undefined
  const nodes = group.flatMap((id) => simulation.nodes[id - 1] ?? [])
  const [busiest] = nodes.toSorted((a, b) => b.newestReceived - a.newestReceived)
  return pick([busiest, pick(nodes), undefined, undefined])?.id
}

type Link = NonNullable<NodeEvent["cut"]>[number]

/**
 * The shapes of a partial network partition. Each returns whether a link is cut. It gets a link with an end outside the
 * majority, a test for being in the majority, and the member of the majority that is singled out.
 */
const cutShapes: Readonly<Record<string, (link: Link, isInside: (id: number) => boolean, one: number) => boolean>> = {
  "the others only send": ([, to], isInside) => !isInside(to),
  "the others only receive": ([from], isInside) => !isInside(from),
  "the others are cut off": () => true,
  "one member bridges to the others": (link, isInside, one) => link.some(isInside) && !link.includes(one),
  "one member is cut off from the others": (link, _isInside, one) => link.includes(one),
  "the others do not hear one member": ([from], _isInside, one) => from === one,
}

/** In so many election timeouts, a node without pre-vote raises its epoch twice. */
const preVoteTimeouts = 2

/**
 * The links that stay cut while `group` recovers, and for how many election timeouts its leader must then stay. There
 * are none without a claim, because plain Raft need not make progress then.
 */
export function pickCut(
  simulation: Simulation,
  group: readonly number[],
  pick: Picker,
): Pick<NodeEvent, "cut" | "count"> {
  const { nodes, settings } = simulation
  if (!(settings.preVote || settings.checkQuorum)) return {}
  const isInside = (id: number): boolean => group.includes(id)
  const leader = simulation.listLeaders().find(({ id }) => isInside(id))?.id
  const one = pick([leader, undefined]) ?? pick(group)
  const shapes = Object.values(cutShapes)
  // The first shape is twice as likely, because a leader that only sends is the usual way to block a cluster.
  const isCut = pick([...shapes, ...shapes.slice(0, 1)])
  const cut = nodes
    .flatMap((from) => nodes.map((to): Link => [from.id, to.id]))
    .filter((link) => link[0] !== link[1] && !link.every(isInside) && isCut(link, isInside, one))
  return cut.length === 0 ? {} : { cut, count: settings.preVote ? preVoteTimeouts : undefined }
}

/**
 * The odds that a recovery must finish a type of request. They are higher if the run has made such a request, which may
 * have left something behind.
 */
const finishOdds = { used: [true, false], unused: [true, ...new Array<boolean>(11).fill(false)] } as const

/** The requests that a recovery must finish. Only a recovery of all nodes may change the members. */
export function pickFinishes(
  { has, records, settings }: Simulation,
  hasAllNodes: boolean,
  pick: Picker,
): Pick<NodeEvent, "finishes" | "reordersReads"> {
  const finishes = (["read", "transferLeadership", ...(hasAllNodes ? memberOperations : [])] as const).filter(
    (op) => has(op) && pick(finishOdds[records.some(({ event }) => event?.op === op) ? "used" : "unused"]),
  )
  const mayReorder = finishes.includes("read") && !settings.orderedLinks
  return finishes.length === 0 ? {} : { finishes, reordersReads: mayReorder ? pick([true, undefined]) : undefined }
}
