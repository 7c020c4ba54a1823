// What a pass cannot say: the important situations that no run or few runs reached, and the steps that never changed a status.
//
// Everything here is read from the statuses, so a wrong adapter shows as clearly as a weak search.

import type { AdapterConnection } from "../../protocol/connection.ts"
import type { NodeEvent, NodeStatus } from "../../protocol/node-types.ts"
import { canRepeatMessages, memberOperations } from "../../protocol/steps.ts"
import { addCount } from "../../result/finished-run.ts"
import { outageTimeouts } from "../simulate/events.ts"
import { findHalfCaughtUpNode, findPromptedCandidate } from "../simulate/openings.ts"
import { timerCounts } from "../simulate/perform.ts"
import { countNameOfQueue } from "../simulate/queues.ts"
import type { ClientRequest, EventRecord, Simulation } from "../simulate/simulation.ts"
import { listRequestedRemovals } from "../simulate/voters.ts"

/** An event of a run, with the status of its node before it. */
interface Moment {
  readonly event: NodeEvent
  readonly record: EventRecord
  readonly node: NodeStatus
  readonly before: readonly NodeStatus[]
  readonly earlier: readonly EventRecord[]
  readonly later: readonly EventRecord[]
  readonly electionTicks: number
}

type AdapterAbilities = Pick<AdapterConnection, "has" | "settings">

interface Situation {
  isPossible?(adapter: AdapterAbilities): boolean
  isReached(moment: Moment): boolean
  /** Set if few runs aim at it, because it is costly. It is then never reported as seldom reached. */
  readonly isRare?: true
}

const needs = (op: string): Pick<Situation, "isPossible"> => ({ isPossible: ({ has }) => has(op) })
const isCrash = ({ op }: NodeEvent): boolean => op === "crash" || op === "powerLoss"

const changesVoters: Pick<Situation, "isPossible"> = {
  isPossible: ({ has }) => memberOperations.some((op) => op !== "addLearner" && has(op)),
}
const removesVoters = ({ has }: AdapterAbilities): boolean => has("removeVoter") || has("changeVoters")
/** Whether the event is a recovery of only some of the nodes. */
const isBareRecovery = ({ event, before }: Moment): boolean =>
  event.op === "recover" && event.peers.length + 1 < before.length

const isAtDeposedLeader = ({ node, before }: Moment): boolean =>
  node.role === "leader" && before.some(({ role, epoch }) => role === "leader" && epoch > node.epoch)

const situations: Readonly<Record<string, Situation>> = {
  "an election that the chosen node wins": {
    isReached: ({ event, record }) => event.op === "elect" && record.winners.some(({ node }) => node === event.node),
  },
  "a write to a deposed leader": { isReached: (moment) => moment.event.op === "write" && isAtDeposedLeader(moment) },
  "a read at a deposed leader": {
    ...needs("read"),
    isReached: (moment) => moment.event.op === "read" && isAtDeposedLeader(moment),
  },
  "a former leader that wins again": {
    isReached: ({ record, earlier }) =>
      record.winners.some(({ node }) => earlier.some(({ winners }) => winners.some((one) => one.node === node))),
  },
  "a late message of an old epoch": {
    isReached: ({ record, before }) =>
      record.deliveries.some(
        ({ message }) => message.sentIn !== record.event?.id && message.epoch < (before[message.to - 1]?.epoch ?? 0),
      ),
  },
  "a repeated message": {
    isPossible: ({ settings }) => settings !== undefined && canRepeatMessages(settings),
    isReached: ({ record }) => record.deliveries.some(({ isRepeat }) => isRepeat),
  },
  "an election with a slow clock": {
    isPossible: ({ settings }) => !settings?.synchronizedClocks,
    isReached: ({ event, record }) => event.slowClock !== undefined && record.winners.length > 0,
  },
  "a long outage of a follower": {
    isRare: true,
    isReached: ({ event, record, node, electionTicks }) =>
      event.op === "wait" &&
      event.count === outageTimeouts * electionTicks &&
      node.role === "leader" &&
      record.statuses[event.node - 1]?.epoch === node.epoch,
  },
  "an older message behind a newer one in a queue": {
    isPossible: ({ has, settings }) => has("dequeue") && !settings?.orderedLinks,
    isReached: ({ record, earlier }) =>
      earlier
        .at(-1)
        ?.stuck.some(({ cause }) =>
          record.deliveries.some(
            ({ message }) => message.to === cause?.to && message.type === cause.type && message.serial < cause.serial,
          ),
        ) === true,
  },
  "a rival that wins the epoch of a transfer": {
    ...needs("transferLeadership"),
    isReached({ record, before, later }) {
      const candidate = findPromptedCandidate(record, before)
      const epoch = record.statuses[(candidate ?? 0) - 1]?.epoch
      return later[0]?.winners.some((one) => one.node !== candidate && one.epoch === epoch) === true
    },
  },
  "a snapshot midway through a catch-up": {
    ...needs("snapshot"),
    isReached: ({ record, before, later: [next] }) =>
      next?.event?.op === "snapshot" && next.event.node === findHalfCaughtUpNode(record, before),
  },
  "a crash of a candidate": {
    ...needs("crash"),
    isReached: ({ event, node }) => isCrash(event) && node.role === "candidate",
  },
  "a crash of a leader after a commit": {
    ...needs("crash"),
    isReached: ({ event, node }) => isCrash(event) && node.role === "leader" && node.committed.length > 0,
  },
  "a snapshot of values that another node lacks": {
    ...needs("snapshot"),
    isReached: ({ event, node, before }) =>
      event.op === "snapshot" && before.some(({ committed }) => committed.length < node.committed.length),
  },
  "an election while the nodes differ in their voters": {
    ...changesVoters,
    isReached: ({ record, before }) =>
      record.winners.length > 0 &&
      new Set(before.flatMap(({ voters }) => (voters?.length ? String(voters.toSorted()) : []))).size > 1,
  },
  "a recovery of a bare majority with a leaving voter": {
    isPossible: removesVoters,
    isReached: (moment) =>
      isBareRecovery(moment) &&
      listRequestedRemovals(moment.earlier).some((id) => id === moment.event.node || moment.event.peers.includes(id)),
  },
  "a recovery of a bare majority with an added voter": {
    isPossible: ({ has }) => has("addVoter") || has("changeVoters"),
    isReached: (moment) =>
      isBareRecovery(moment) &&
      Math.max(moment.event.node, ...moment.event.peers) > (moment.earlier[0]?.statuses.length ?? 0),
  },
  "an election while a transfer is under way": {
    ...needs("transferLeadership"),
    isReached: ({ event, record, later }) =>
      event.op === "transferLeadership" &&
      record.winners.length === 0 &&
      later.slice(0, 2).some(({ winners }) => winners.length > 0),
  },
  "a write to a sole voter": {
    isPossible: ({ settings }) => settings?.minVoters === 1,
    isReached: ({ event, node, before }) => event.op === "write" && (node.voters ?? before).length === 1,
  },
  "a crash with items in a queue": {
    isPossible: ({ has }) => has("dequeue") && (has("crash") || has("powerLoss")),
    isReached: ({ event, record }) =>
      isCrash(event) && record.held.some(({ node, labels }) => node === event.node && labels.length > 0),
  },
  "a new epoch at a node with items in a queue": {
    ...needs("dequeue"),
    isReached: ({ record, before }) =>
      record.held.some(
        ({ node, labels }) => labels.length > 0 && record.statuses[node - 1]?.epoch !== before[node - 1]?.epoch,
      ),
  },
  "a recovery with cut links and a leader outside its majority": {
    isPossible: ({ settings }) => settings?.checkQuorum === true,
    isReached: ({ event, before }) =>
      event.cut !== undefined &&
      before.some(({ role }, at) => role === "leader" && at + 1 !== event.node && !event.peers.includes(at + 1)),
  },
}

interface StepEffect {
  /** What it means if the step never has its effect. */
  readonly otherwise: string
  /** Undefined where the event shows nothing either way. */
  hadEffect(moment: Moment): boolean | undefined
}

const restart: StepEffect = {
  otherwise: "a leader still leads after its restart",
  hadEffect: ({ event, record, node }) =>
    node.role === "leader" ? record.statuses[event.node - 1]?.role !== "leader" : undefined,
}

/** Whether, after this event or a later one, the node that was asked lists the target as a voter (`isListed`) or does not list it. */
const comesToList = ({ event, record, later }: Moment, isListed: boolean): boolean =>
  [record, ...later].some(
    ({ statuses }) => statuses[event.node - 1]?.voters?.includes(event.target ?? event.remove?.[0] ?? 0) === isListed,
  )

/** How a status shows that a step has worked. A status cannot show the effect of `snapshot`, or what `powerLoss` has lost. */
const stepEffects: Readonly<Partial<Record<NodeEvent["op"], StepEffect>>> = {
  crash: restart,
  powerLoss: restart,
  addVoter: { otherwise: "no voter was added", hadEffect: (moment) => comesToList(moment, true) },
  removeVoter: { otherwise: "no voter was removed", hadEffect: (moment) => comesToList(moment, false) },
  changeVoters: { otherwise: "no voter was replaced", hadEffect: (moment) => comesToList(moment, false) },
  addLearner: {
    otherwise: "no status listed the learner",
    hadEffect: ({ event, record, later }) =>
      [record, ...later].some(({ statuses }) => statuses[event.node - 1]?.learners?.includes(event.target ?? 0)),
  },
  hold: {
    otherwise: "nothing entered a held queue",
    hadEffect: ({ later }) => later.some(({ stuck }) => stuck.length > 0),
  },
  transferLeadership: {
    otherwise: "the target never took over",
    hadEffect: ({ event, record }) => record.winners.some(({ node }) => node === event.target),
  },
}

/** Effects that only some events of a type can show. */
const otherEffectEntries = Object.entries<StepEffect>({
  "changeVoters of two": {
    otherwise: "no two voters were added or removed at once",
    hadEffect({ event, record, later }) {
      const { add = [], remove = [] } = event
      if (Math.max(add.length, remove.length) < 2) return undefined
      // Later requests can add up to the same result.
      const next = later.findIndex(({ asked }) => asked.length > 0)
      return [record, ...later.slice(0, next < 0 ? undefined : next)].some(({ statuses }) =>
        statuses.some(
          ({ voters }) => voters && add.every((id) => voters.includes(id)) && !remove.some((id) => voters.includes(id)),
        ),
      )
    },
  },
})

/** The name under which the reads that followers have served are counted. */
const followerReads = "followerReads"

const isServedByFollower = ({ result, status, lastStatus }: ClientRequest): boolean =>
  typeof result === "object" && status.role === "follower" && lastStatus?.role === "follower"

const situationEntries = Object.entries(situations)

/**
 * Adds what one run has reached to that run's `counts`. A situation counts once. A step counts each time that it had
 * its effect, so a count of 0 means that it was tried in vain, and no count means that it was not tried.
 */
export function countCoverage({ records, settings: { electionTicks } }: Simulation, counts: Map<string, number>): void {
  for (const [at, record] of records.entries()) {
    const { event } = record
    const before = records[at - 1]?.statuses ?? []
    const node = event && before[event.node - 1]
    if (event === undefined || node === undefined) continue
    const moment = {
      event,
      record,
      node,
      before,
      earlier: records.slice(0, at),
      later: records.slice(at + 1),
      electionTicks,
    }
    for (const [name, { isReached }] of situationEntries)
      if (!counts.has(name) && isReached(moment)) addCount(counts, name)
    const hadEffect = stepEffects[event.op]?.hadEffect(moment)
    if (hadEffect !== undefined) addCount(counts, event.op, Number(hadEffect))
    for (const [name, effect] of otherEffectEntries) {
      const had = effect.hadEffect(moment)
      if (had !== undefined) addCount(counts, name, Number(had))
    }
    // The transfers of a recovery count too. Its client retries, so they succeed more often than those of single events.
    for (const { op, target } of event.op === "recover" ? record.asked : [])
      if (op === "transferLeadership" && record.winners.some(({ node }) => node === target)) addCount(counts, op)
    if (record.finished.some(isServedByFollower)) addCount(counts, followerReads)
  }
}

export const listUnreached = (counts: ReadonlyMap<string, number>, adapter: AdapterAbilities): readonly string[] =>
  Object.entries(situations).flatMap(([name, { isPossible }]) =>
    isPossible?.(adapter) === false || counts.has(name) ? [] : name,
  )

/** A bug seldom shows in the first runs that reach its situation. */
const seldomRunsMax = 20

/** With the number of runs that have reached each. */
export const listSeldomReached = (
  counts: ReadonlyMap<string, number>,
  adapter: AdapterAbilities,
): Record<string, number> =>
  Object.fromEntries(
    situationEntries.flatMap(([name, { isPossible, isRare }]) => {
      const runs = counts.get(name) ?? 0
      return isPossible?.(adapter) !== false && !isRare && runs > 0 && runs < seldomRunsMax ? [[name, runs]] : []
    }),
  )

/** The steps that were tried and never had their effect, each with what was seen instead. */
export function listStepsWithoutEffect(
  counts: ReadonlyMap<string, number>,
  { settings }: AdapterAbilities,
): readonly string[] {
  const isIdle = (name: string): boolean => counts.size > 0 && !counts.has(name)
  const steps = [
    ...[...Object.entries(stepEffects), ...otherEffectEntries].flatMap(([op, { otherwise }]) =>
      counts.get(op) === 0 ? `${op} (${otherwise})` : [],
    ),
    ...(settings?.followerReads && isIdle(followerReads) ? ["followerReads (no follower served a read)"] : []),
    ...(settings?.queues ?? [])
      .map(countNameOfQueue)
      .flatMap((name) => (isIdle(name) ? `${name} (nothing entered it)` : [])),
  ]
  const isMostlyIdle = 2 * (counts.get(timerCounts.idle) ?? 0) > (counts.get(timerCounts.runs) ?? 0)
  return isMostlyIdle
    ? [...steps, "tick (most followers did nothing within electionTicks, so that may be too low)"]
    : steps
}
