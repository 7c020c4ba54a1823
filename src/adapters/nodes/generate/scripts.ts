// The few sequences of events that random choices make too seldom.

import type { NodeEvent } from "../../protocol/node-types.ts"
import { isMemberOperation, memberOperations } from "../../protocol/steps.ts"
import type { SentMessage } from "../simulate/moving-messages.ts"
import type { EventRecord, Simulation } from "../simulate/simulation.ts"
import type { NodeRole, Picker, Reach } from "./roles.ts"

/** An event before it meets a run. `seed` decides its details. */
export interface EventDraw {
  readonly op: NodeEvent["op"]
  readonly seed: number
  /** Of a custom step. */
  readonly name?: string | undefined
  readonly role?: NodeRole
  readonly reach?: Reach
  /** These take the place of `role` and `reach`, if the exact nodes matter. */
  readonly node?: number
  readonly peers?: readonly number[]
  /** With `node`: its queue, or the old messages that it gets. */
  readonly queue?: string
  readonly messages?: readonly SentMessage[]
  /** In place of a random limit. */
  readonly hops?: number
  /** Its messages run their course, and a wait lasts a whole election timeout. */
  readonly isCalm?: true
  readonly count?: number
  /** For `recover`: whether some links stay cut. By default, sometimes. */
  readonly cutsLinks?: boolean
  /** For `deliver`: it brings the messages that the node was sent in the latest earlier event of the same type as the last one. */
  readonly repeats?: true
}

/** Events that take the place of the next random ones. */
export type FollowUps = readonly Partial<EventDraw>[]

/** The event that has just run. */
export interface LastEvent {
  readonly draw: EventDraw
  readonly op: NodeEvent["op"]
  readonly hasCommitted: boolean
  readonly hasWon: boolean
  /** Whether its node and its peers together were at most half of all nodes. */
  readonly isMinority: boolean
  /** Whether it has asked for other voters, and no peer has heard of that. */
  readonly isUnheardVoterChange: boolean
  /** Whether a node has several slow messages coming. */
  readonly hasPileOfSlowMessages: boolean
  /** The last item that a message has left in a held queue, with the older messages of that type that can still arrive. */
  readonly overtaking: Overtaking | undefined
  /** The node that the event has made a candidate without a timeout, as a leadership transfer does. */
  readonly promptedCandidate: number | undefined
  /** A follower that has committed more in the event, and is still behind another node. */
  readonly halfCaughtUpNode: number | undefined
  /** Whether it was a follow-up, and whether more of them are waiting. */
  readonly isFollowUp: boolean
  readonly isInScript: boolean
}

interface Overtaking {
  readonly node: number
  readonly queue: string
  readonly older: readonly SentMessage[]
}

const overtakenMax = 4

export function findOvertaking({ network }: Simulation, { stuck }: EventRecord): Overtaking | undefined {
  const { node, name: queue, cause } = stuck.findLast((item) => item.cause !== undefined) ?? {}
  if (node === undefined || queue === undefined || cause === undefined) return undefined
  const older = network.listArrivable(node).filter(({ type, serial }) => type === cause.type && serial < cause.serial)
  // The messages of one event often have the same content.
  const ofEachEvent = [...new Map(older.map((message) => [message.sentIn, message])).values()]
  return older.length === 0 ? undefined : { node, queue, older: ofEachEvent.slice(-overtakenMax).toReversed() }
}

const listOthers = ({ nodes }: Simulation, ...ids: readonly number[]): readonly number[] =>
  nodes.map(({ id }) => id).filter((id) => !ids.includes(id))

interface Script {
  /** Each run picks one of these rates. It says in how many of four cases the script starts when its `follows` holds. */
  readonly rates: readonly number[]
  /** A type of event that the script needs. A run that leaves out this type does without the script. */
  readonly needs?: NodeEvent["op"]
  /** Only a library with `synchronizedClocks` can rely on a lease. */
  readonly needsLeases?: true
  follows(last: LastEvent): boolean
  events(simulation: Simulation, last: LastEvent, pick: Picker): FollowUps
}

const varying = [0, 1, 2, 4] as const

/** Whether an ordinary script may start: none is under way, and there is no commit, which other scripts examine. */
const isFree = ({ hasCommitted, isInScript }: LastEvent): boolean => !hasCommitted && !isInScript

/** A leader among the other nodes shows whether a commit came too early. */
const replaceLeader = (reach: Reach): FollowUps => [
  { op: "elect", role: "outsider", reach: "outsiders" },
  { op: "write", role: "leader", reach },
]

const pickVoterChange = (has: Simulation["has"], pick: Picker): NodeEvent["op"] =>
  pick(memberOperations.filter((op) => has(op) && op !== "addLearner"))

const calmly = (events: FollowUps): FollowUps => events.map((event) => ({ ...event, isCalm: true }))

/**
 * Elects another leader after a commit. Before that, a node that has just confirmed the write may crash or get old
 * messages, which must not make it forget the write.
 */
const challengeCommit = ({ has }: Simulation, _last: LastEvent, pick: Picker): FollowUps => [
  ...pick<FollowUps>([
    [],
    [{ op: has("powerLoss") ? "powerLoss" : "crash", role: "peer" }],
    [{ op: "deliver", role: "peer", reach: "none" }],
  ]),
  ...pick([replaceLeader("majority"), calmly(replaceLeader("majority"))]),
]

const deliverOldMessages = ({ settings }: Simulation): FollowUps => [
  settings.orderedLinks ? { op: "flush", role: "same", reach: "one" } : { op: "deliver", role: "same", reach: "none" },
]

/**
 * The key of a script says what it tries to provoke. After each event, the first script whose `follows` holds, and that
 * takes its chance, replaces the one under way. Its `events` are then the next draws.
 */
export const scripts: Readonly<Record<string, Script>> = {
  "a candidate that no timer has started wins and commits, while the lease of the old leader lasts": {
    rates: [0, 2, 4],
    needsLeases: true,
    follows: ({ promptedCandidate, isInScript }) => promptedCandidate !== undefined && !isInScript,
    events(simulation, { promptedCandidate: node = 1 }) {
      const leader = simulation.listLeaders()[0]?.id
      if (leader === undefined) return []
      const peers = listOthers(simulation, node, leader)
      return calmly([
        { op: "flush", node, peers },
        { op: "write", node, peers },
        { op: "read", node: leader, peers: [] },
      ])
    },
  },
  "a leader with a fresh lease hands over, and hears no more of that": {
    rates: [0, 0, 1, 2],
    needs: "transferLeadership",
    needsLeases: true,
    follows: ({ hasCommitted, isInScript }) => hasCommitted && !isInScript,
    events: () => [{ op: "transferLeadership", role: "leader", reach: "all", hops: 1 }],
  },
  "a commit or a win without a fresh majority is the likeliest to be wrong": {
    rates: [4],
    follows: ({ hasCommitted, hasWon, isMinority, op }) => (hasCommitted || hasWon) && (isMinority || op === "deliver"),
    events: challengeCommit,
  },
  "older messages arrive while the work for a newer one waits in a queue": {
    rates: [0, 2, 4, 4],
    follows: ({ overtaking, isInScript }) => overtaking !== undefined && !isInScript,
    events(simulation, { overtaking }) {
      const { node, queue, older } = overtaking as Overtaking
      return [
        { op: "deliver", node, peers: [], messages: older },
        { op: "release", node, queue, peers: listOthers(simulation, node), isCalm: true },
      ]
    },
  },
  "a rival wins the epoch of a candidate that no timer has started, and then that candidate's requests arrive": {
    rates: [2, 4, 4],
    follows: ({ promptedCandidate, isInScript }) => promptedCandidate !== undefined && !isInScript,
    events(simulation, { promptedCandidate: node = 1 }, pick) {
      const { epoch } = simulation.node(node).status
      const rival = pick(
        simulation.nodes.filter(({ status }) => status.role !== "leader" && status.epoch === epoch - 1),
      )?.id
      if (rival === undefined) return []
      return [
        { op: "elect", node: rival, peers: listOthers(simulation, node, rival), hops: pick([0, 1]), count: 1 },
        { op: "flush", node, peers: listOthers(simulation, node, rival), isCalm: true },
      ]
    },
  },
  "a node takes a snapshot midway through its catch-up, and then leads the others": {
    rates: [0, 0, 0, 2],
    needs: "snapshot",
    follows: ({ halfCaughtUpNode, isInScript }) => halfCaughtUpNode !== undefined && !isInScript,
    events(simulation, { halfCaughtUpNode: node = 1 }) {
      const leader = simulation.listLeaders()[0]?.id
      if (leader === undefined) return []
      const peers = listOthers(simulation, node)
      return calmly([
        { op: "snapshot", node, peers: [] },
        { op: "timeout", node: leader, peers: [node], count: 2 },
        { op: "elect", node, peers },
        { op: "write", node, peers },
      ])
    },
  },
  "the slow messages to a node arrive together, perhaps while one of its queues is held": {
    rates: [1, 1, 2],
    follows: ({ hasPileOfSlowMessages, isInScript }) => hasPileOfSlowMessages && !isInScript,
    events: ({ has }, _last, pick) => [
      ...(has("dequeue") && pick([true, true, true, false]) ? [{ op: "hold", role: "awaiting" } as const] : []),
      { op: "deliver", role: "awaiting", reach: pick(["none", "all"]) },
    ],
  },
  "a node that has missed a commit catches up while one of its queues is held": {
    rates: [0, 1, 2, 4],
    needs: "hold",
    follows: ({ hasCommitted, isInScript }) => hasCommitted && !isInScript,
    events({ nodes, history }, _last, pick) {
      const node = pick(nodes.filter(({ status }) => status.committed.length < history.committed.length))?.id
      if (node === undefined) return []
      return [
        { op: "hold", node },
        { op: "timeout", role: "leader", peers: [node], isCalm: true },
      ]
    },
  },
  "any commit must survive its leader": {
    rates: [0, 1, 1, 2],
    follows: ({ hasCommitted, isFollowUp }) => hasCommitted && !isFollowUp,
    events: challengeCommit,
  },
  "a new leader changes the voters too, without knowing of the last one's change": {
    rates: [0, 2, 4, 4],
    follows: (last) => last.isUnheardVoterChange && !last.isInScript,
    // The new leader's messages stay within one bare majority. If that commits, `suspicions.ts` turns to the other nodes.
    events: ({ has }, _last, pick) => [
      { op: "elect", role: "outsider", reach: "allButLeader", hops: 0 },
      { op: pickVoterChange(has, pick), role: "leader", reach: "newMajority", isCalm: true },
      { op: "write", role: "leader", reach: "same", isCalm: true },
    ],
  },
  "a change of the voters loses its leader, or settles": {
    rates: varying,
    follows: (last) => isFree(last) && isMemberOperation(last.op) && last.op !== "addLearner",
    events: ({ has }, _last, pick) =>
      pick<FollowUps>([
        [{ op: "recover", role: "outsider", reach: "allButLeader" }],
        [
          { op: "crash", role: "same" },
          { op: "recover", reach: "majority" },
        ],
        [
          { op: "elect", role: pick(["peer", "outsider"]), reach: "allButLeader" },
          { op: pickVoterChange(has, pick), reach: pick(["one", "majority"]) },
          { op: "write", role: "leader", reach: "majority" },
          ...replaceLeader("majority"),
        ],
        [
          { op: "wait", role: "leader", reach: "all", isCalm: true },
          { op: "wait", role: "leader", reach: "all", isCalm: true },
          pick<Partial<EventDraw>>([
            { op: "addVoter", reach: "all", isCalm: true },
            { op: "recover", role: "newest", reach: "majority" },
          ]),
        ],
      ]),
  },
  "a leader with an unfinished write returns, and what is left of its first epoch fits again": {
    rates: varying,
    follows: (last) => isFree(last) && last.op === "write" && last.isMinority,
    events(simulation, { draw }, pick) {
      const comeback: FollowUps = [
        ...replaceLeader(pick(["none", "all", "all"])),
        { op: "elect", role: "formerLeader", reach: pick(["majority", "all"]) },
        draw,
      ]
      const more = { op: "write", role: "leader", reach: "one", count: 4 } as const
      // In the second variant, a burst of writes to one peer comes first, and also takes the place of the repeated write at
      // the end.
      return [...pick([comeback, calmly([more, ...comeback.with(-1, more)])]), ...deliverOldMessages(simulation)]
    },
  },
  "a deposed leader gets a read, and the exchange of an earlier one": {
    rates: varying,
    follows: (last) => isFree(last) && last.op === "read" && !last.isFollowUp,
    events: (simulation, _last, pick) => [
      ...pick<FollowUps>([[], [{ op: "read", role: pick(["leader", "outsider"]), reach: "all", isCalm: true }]]),
      ...calmly(replaceLeader("majority")),
      { op: "read", role: "formerLeader", reach: "none" },
      ...deliverOldMessages(simulation).map((one) => ({ ...one, ...pick([{}, { repeats: true as const }]) })),
    ],
  },
  "a node that waits for responses may mistake old ones for them": {
    rates: varying,
    follows: (last) => isFree(last) && ["write", "read", "timeout"].includes(last.op),
    events: deliverOldMessages,
  },
}
