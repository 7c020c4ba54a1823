// Turns an event into steps. It reads only roles, epochs and whether a node has sent something, so it assumes nothing about the messages.
// An event that misses its aim, such as an election that is lost, is still a part of a real run.

import { mixHash } from "../../../engine/index.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import type { NodeStep } from "../../protocol/steps.ts"
import { addCount } from "../../result/finished-run.ts"
import { listGroup } from "./events.ts"
import { toMemberStep } from "./members.ts"
import { linksWithin, messagesInHopMax, type OpenLinks } from "./moving-messages.ts"
import { type LocalQueue, toDequeue } from "./queues.ts"
import type { EventRecord, Simulation } from "./simulation.ts"

/** Enough for an election and the repair of a short log. Some nodes respond to each other forever. */
export const hopsMax = 14

/** A candidate may first have to step down, to learn the current epoch, and to wait for the voters' leases. */
const campaignsMax = 3

/** A leader may refuse a new voter until it has committed an entry of its epoch, and the last change. */
const additionRequestsMax = 3

/** The names under which `runTimer` counts the followers that it ran for a whole timeout, and those that then did nothing. */
export const timerCounts = { runs: "timeouts", idle: "idle timeouts" } as const

/** Delivers the messages within a group or on some links, and those that they cause. */
async function exchangeMessages(
  simulation: Simulation,
  reach: readonly number[] | OpenLinks,
  { hops = hopsMax, jitter, only }: Pick<NodeEvent, "hops" | "jitter" | "only"> = {},
  isDone: () => boolean = () => false,
): Promise<void> {
  const links = typeof reach === "function" ? reach : linksWithin(reach, only)
  for (let hop = 0; hop < hops && !isDone(); hop += 1) {
    const due = simulation.network.takeHop(links, jitter === undefined ? undefined : mixHash(jitter, hop))
    if (due.length === 0) return
    await simulation.deliver(due)
  }
  if (simulation.network.countMoving(links) > messagesInHopMax) simulation.noteBacklog()
}

export async function performEvent(simulation: Simulation, event: NodeEvent, record: EventRecord): Promise<void> {
  const { op, node, target = 0, add = [], name = "", queue = "", messages = [], count = 1 } = event
  const { network } = simulation
  if (op === "addVoter" || op === "addLearner") await simulation.bootUpTo(target)
  if (op === "changeVoters") await simulation.bootUpTo(Math.max(0, ...add))
  const group = listGroup(simulation, event)
  switch (op) {
    case "elect":
      await campaign(simulation, event, record)
      break
    case "timeout":
      await runTimer(simulation, node)
      break
    case "wait":
      for (let tick = 0; tick < count; tick += 1) {
        await simulation.tick(group)
        await exchangeMessages(simulation, group, event)
      }
      return
    case "write":
    case "read":
      return sendRequest(simulation, op, event)
    case "deliver":
      await simulation.deliver(network.find(node, messages))
      break
    case "flush":
      network.releaseDelayed()
      break
    case "disconnect":
      return breakConnections(simulation, node, group, true)
    case "crash":
    case "powerLoss":
      return crash(simulation, op, event)
    case "snapshot":
      addCount(simulation.counts.seen, "snapshots", group.length)
      return simulation.take(group.map((id) => ({ op, node: id })))
    case "addVoter":
      if (event.catchUp) return addCaughtUpVoter(simulation, event, target)
      await simulation.ask({ op, node, target })
      break
    case "transferLeadership":
      await simulation.ask({ op, node, target })
      break
    case "addLearner":
    case "changeVoters":
    case "removeVoter":
      await simulation.ask(toMemberStep({ ...event, op }))
      break
    case "customStep":
      await simulation.take([{ op, node, name, target: event.target }])
      break
    case "hold":
      simulation.queues.get(node, queue).isHeld = true
      addCount(simulation.counts.seen, "heldQueues")
      return
    case "release":
      await releaseQueue(simulation, simulation.queues.get(node, queue), event.count)
      return exchangeMessages(simulation, group, event)
  }
  await exchangeMessages(simulation, group, event)
  // Some leaders repair a follower's log by one entry in each heartbeat.
  for (let round = 1; round < count && simulation.node(node).status.role === "leader"; round += 1) {
    await runTimer(simulation, node)
    await exchangeMessages(simulation, group, event)
  }
}

/** With a `count`, the queue stays held after so many items. */
async function releaseQueue(simulation: Simulation, queue: LocalQueue, count: number | undefined): Promise<void> {
  if (count === undefined) {
    simulation.queues.release(queue)
    return simulation.runQueues()
  }
  for (const _ of queue.labels.slice(0, count)) await simulation.take([toDequeue(queue)])
}

/**
 * Adds a voter as an operator does: it lets the node catch up, and repeats a request that the leader ignores. The
 * event's `peers` and `hops` decide only how far the change itself gets.
 */
async function addCaughtUpVoter(simulation: Simulation, event: NodeEvent, target: number): Promise<void> {
  const leader = simulation.node(event.node)
  const group = listGroup(simulation, event)
  const isOver = (): boolean => leader.status.role !== "leader" || leader.status.voters?.includes(target) === true
  const isObserver = await letCatchUp(simulation, leader.id, target)
  for (let requests = 1; !isOver(); requests += 1) {
    await simulation.ask({ op: "addVoter", node: leader.id, target })
    // The leader may have questions for the new node, such as its version.
    if (isObserver) await exchangeMessages(simulation, [leader.id, target], {}, isOver)
    await exchangeMessages(simulation, group, event)
    // An event with a hop limit or without peers is meant to leave the change unfinished, so its request is not repeated.
    if (isOver() || requests === additionRequestsMax || event.hops !== undefined || group.length === 1) return
    await runTimer(simulation, leader.id)
    await exchangeMessages(simulation, group, event)
  }
}

/**
 * Gives a new node time to fetch the log before it is added, as a KRaft observer does. Returns false if the node stays
 * silent, because its library sends it the log only after the request.
 */
async function letCatchUp(simulation: Simulation, leaderId: number, id: number): Promise<boolean> {
  const { network, settings } = simulation
  const [leader, node] = [simulation.node(leaderId), simulation.node(id)]
  const hasCaughtUp = (): boolean =>
    node.status.epoch >= leader.status.epoch && node.status.committed.length >= leader.status.committed.length
  const hasSpoken = (): boolean => network.hasSentSince(id, 0)
  // A request to a node that is cut off may have to time out first.
  for (let ticks = 0; ticks < (hasSpoken() ? 2 : 1) * settings.electionTicks; ticks += 1) {
    await simulation.tick([id])
    await exchangeMessages(simulation, (from, to) => from === id || to === id)
    if (hasSpoken() && hasCaughtUp()) break
  }
  return hasSpoken()
}

/** Advances one clock until the node campaigns or, if it leads, sends a heartbeat. */
async function runTimer(simulation: Simulation, id: number): Promise<void> {
  const { network, settings } = simulation
  const node = simulation.node(id)
  const { role, epoch } = node.status
  const { sentCount } = network
  // Only a follower that may campaign is counted. If most of them do nothing, the report says that `electionTicks` may be
  // too low.
  const isCounted = role === "follower" && node.status.voters?.includes(id) !== false && !node.status.recovering
  if (isCounted) addCount(simulation.counts.coverage, timerCounts.runs)
  // Several ticks at once save round trips. They stay below the usual heartbeat interval at a leader, and below the shortest
  // usual election timeout at other nodes.
  const ticksAtOnce = Math.ceil(settings.electionTicks / (role === "leader" ? 20 : 2.5))
  for (let ticks = 0; ticks <= settings.electionTicks; ticks += ticksAtOnce) {
    await simulation.tick([id], ticksAtOnce)
    if (node.status.role !== role || node.status.epoch !== epoch) return
    if (role !== "follower" && network.hasSentSince(id, sentCount)) return
  }
  if (isCounted && !network.hasSentSince(id, sentCount)) addCount(simulation.counts.coverage, timerCounts.idle)
}

/**
 * Performs `elect`: the node times out and asks its peers for votes, up to `campaignsMax` times. A voter has a lease
 * while it still trusts its last leader, and then ignores candidates. So if an attempt fails in that way, the voters'
 * clocks advance once by an election timeout. It ends at the hop in which a node wins, so that a fault can come before
 * the new leader's first message arrives.
 */
async function campaign(simulation: Simulation, event: NodeEvent, { winners, deliveries }: EventRecord): Promise<void> {
  const node = simulation.node(event.node)
  const group = listGroup(simulation, event)
  const voters = group.filter((id) => id !== node.id)
  let hasExpiredLeases = false
  for (let count = 0; count < campaignsMax; count += 1) {
    const { epoch } = node.status
    const newestEpoch = Math.max(...group.map((id) => simulation.node(id).status.epoch))
    await runTimer(simulation, node.id)
    await exchangeMessages(simulation, group, { jitter: event.jitter, only: event.only }, () => winners.length > 0)
    if (winners.length > 0 || node.status.role === "leader") return
    // Voters that have entered a new epoch and still refuse would do so again.
    if (voters.every((id) => simulation.node(id).status.epoch > newestEpoch)) return
    // With pre-vote or check-quorum, voters refuse or ignore a candidate until their own timers have run out.
    const isSilent = (id: number): boolean => !deliveries.some(({ message }) => message.from === id)
    const isUnmoved = (id: number): boolean => simulation.node(id).status.epoch < node.status.epoch
    const hasLease = (id: number): boolean => isSilent(id) || (event.expiresLeases === true && isUnmoved(id))
    // The leases have run out, and the node still has not entered a new epoch, so another attempt would not help.
    if (hasExpiredLeases && node.status.epoch === epoch) return
    if (hasExpiredLeases || (node.status.epoch !== epoch && !voters.some(hasLease))) continue
    hasExpiredLeases = true
    await simulation.tick(voters, simulation.settings.electionTicks)
    // The voters may have timed out themselves. Their messages are delayed, so that the next attempt overtakes them.
    simulation.network.delayAll()
  }
}

/** Sends a client's requests. A leader may hold one back until its next heartbeat, so it gets the time for one. */
async function sendRequest(simulation: Simulation, op: "write" | "read", event: NodeEvent): Promise<void> {
  const { network } = simulation
  const { sentCount } = network
  const group = listGroup(simulation, event)
  for (let left = event.count ?? 1; left > 1; left -= 1) await simulation.request(op, event.node)
  const request = await simulation.request(op, event.node)
  const hasSent = network.sentCount > sentCount
  await exchangeMessages(simulation, group, event)
  const isWaiting = request.result === undefined && simulation.node(event.node).status.role === "leader"
  if (!isWaiting || group.length === 1 || (hasSent && event.hops !== undefined)) return
  await runTimer(simulation, event.node)
  await exchangeMessages(simulation, group, event)
}

/** The node restarts at once. To its peers, a node that gets no step looks the same as one that is down. */
async function crash(
  simulation: Simulation,
  op: "crash" | "powerLoss",
  { node, beforeSending }: NodeEvent,
): Promise<void> {
  const { network, nodes, settings, counts } = simulation
  const { firstOfLastStep } = simulation.node(node)
  if (beforeSending && network.drop(({ from, serial }) => from === node && serial >= firstOfLastStep) > 0)
    addCount(counts.seen, "crashesBeforeSending")
  if (settings.orderedLinks)
    await breakConnections(
      simulation,
      node,
      nodes.map(({ id }) => id),
      false,
    )
  await simulation.take([
    { op, node },
    { op: "boot", node },
  ])
}

/**
 * On ordered links: drops the messages under way between `node` and the group, and tells both ends that they have a new
 * connection. `staysUp` is false for a crash, in which the node itself is not told, and also loses its messages to
 * itself.
 */
async function breakConnections(
  simulation: Simulation,
  node: number,
  group: readonly number[],
  staysUp: boolean,
): Promise<void> {
  const peers = group.filter((id) => id !== node)
  const ends = staysUp ? peers : group
  simulation.network.drop(
    ({ from, to }) => (from === node && ends.includes(to)) || (to === node && ends.includes(from)),
  )
  if (!simulation.has("reconnect")) return
  const ofPeers = peers.map((peer): NodeStep => ({ op: "reconnect", node: peer, target: node }))
  const own = peers.map((target): NodeStep => ({ op: "reconnect", node, target }))
  await simulation.take(staysUp ? [...own, ...ofPeers] : ofPeers)
}
