// Translates a fault or a request of the model into moves on real servers. `translations` has an entry for each action
// that can run there. For any other action, `whyNoMove` says what it would need.

import type { LockstepMove, ServerEvent, TopicRequest } from "../../../src/driver/instance/recording.ts"
import type { Step } from "../../../src/engine/index.ts"
import { indexOf, type StoredMetadata, topicOf } from "../../../src/model/broker/index.ts"
import { invariant } from "../../../src/support/errors.ts"
import { networkAction } from "./partitions.ts"
import { brokerOf } from "./pause-events.ts"

/** The fields of the actions that can run on real servers. Each action has only some of them. */
interface Choice {
  readonly broker: number
  readonly server: number
  readonly voter: number
  readonly topic: string
  readonly partition: string
  readonly replicas: readonly number[]
  readonly from: number
  readonly to: number
  readonly acks: string
  readonly minInsyncReplicas: number
}

/** What a move needs to know beside its step. */
export interface MoveContext {
  /** The metadata before the step, and once the cluster has come to rest after it. */
  readonly before: StoredMetadata
  readonly after: StoredMetadata
  /** The number of the next record. */
  readonly record: number
  readonly uncleanElection: boolean
}

type Translation = (choice: Choice, context: MoveContext) => readonly LockstepMove[]

const ofBroker =
  (is: ServerEvent["is"]): Translation =>
  ({ broker }) => [{ server: { is, role: "broker", id: broker } }]

/**
 * In the model, a session can expire or a follower can fall behind at any time. A real broker must be paused for that.
 */
const ofSilentBroker: Translation = (choice) => [{ server: { is: "pause", role: "broker", id: brokerOf({ choice }) } }]

const ofQuorum =
  (is: ServerEvent["is"], field: "server" | "voter"): Translation =>
  (choice) => [{ server: { is, role: "quorum", id: choice[field] } }]

const ofTopic =
  (requests: (choice: Choice, context: MoveContext) => readonly TopicRequest[]): Translation =>
  (choice, context) =>
    requests(choice, context).map((request) => ({ requests: { [choice.topic]: request } }))

const ofPartition =
  (request: (partition: number, choice: Choice, context: MoveContext) => TopicRequest): Translation =>
  (choice, context) => [
    { requests: { [topicOf(choice.partition)]: request(indexOf(choice.partition), choice, context) } },
  ]

/** `change` gets the replicas that the partition will have once its reassignments are complete. */
const reassigning = (change: (target: readonly number[], choice: Choice) => readonly number[]): Translation =>
  ofPartition((partition, choice, { before }) => {
    const stored = before.partitions.find((one) => one.partition === choice.partition)
    const target = stored?.target ?? before.topics[topicOf(choice.partition)]?.assignment[partition] ?? []
    return { is: "reassign", partition, replicas: change(target, choice) }
  })

/** The controller starts this election on its own every five minutes. A request starts the same election at once. */
const electPeriodically = ofPartition((partition, choice, { before }) => {
  const hasLeader = before.partitions.some((one) => one.partition === choice.partition && one.leader !== null)
  return { is: hasLeader ? "elect-preferred" : "elect-unclean", partition }
})

const createTopic = ofTopic(({ topic }, { after, uncleanElection }) => {
  const created = after.topics[topic]
  if (created === undefined) return []
  const { assignment, minInsyncReplicas } = created
  return [{ is: "create", assignment, minInsyncReplicas, uncleanElection }]
})

const expandTopic = ofTopic(({ topic }, { before, after }) => {
  const added = after.topics[topic]?.assignment.slice(before.topics[topic]?.assignment.length) ?? []
  return added.map((replicas) => ({ is: "add-partition", replicas }))
})

const translations: ReadonlyMap<string, Translation> = new Map([
  ["CrashBroker", ofBroker("kill")],
  ["RemoveBroker", ofBroker("kill")],
  ["ShutDownBroker", ofBroker("stop")],
  ["RestartBroker", ofBroker("start")],
  ["RestartBrokerWithoutDisk", ofBroker("start-empty")],
  ["AddBroker", ofBroker("start")],
  [networkAction, (choice) => [{ server: choice as unknown as ServerEvent }]],
  ["Pause", ofBroker("pause")],
  ["Resume", ofBroker("resume")],
  ["ExpireSession", ofSilentBroker],
  ["ShrinkIsrOfSlowFollower", ofSilentBroker],
  ["CrashServer", ofQuorum("kill", "server")],
  ["RestartServer", ofQuorum("start", "server")],
  ["CrashController", ofQuorum("kill", "voter")],
  ["RestartController", ofQuorum("start", "voter")],
  [
    "Produce",
    ofPartition((partition, { acks, to }, { record }) => ({
      is: "write",
      partition,
      record,
      ...(acks === "1" && { acks: 1 }),
      ...(to !== undefined && { to }),
    })),
  ],
  ["ReassignReplica", reassigning((target, { from, to }) => target.map((one) => (one === from ? to : one)))],
  ["ReassignPartition", reassigning((_, { replicas }) => replicas)],
  ["ReverseReplicas", reassigning((target) => target.toReversed())],
  ["RemoveReplica", reassigning((target, { broker }) => target.filter((one) => one !== broker))],
  ["CancelReassignment", ofPartition((partition) => ({ is: "cancel", partition }))],
  ["ElectPreferredLeader", ofPartition((partition) => ({ is: "elect-preferred", partition }))],
  ["ElectUncleanLeader", ofPartition((partition) => ({ is: "elect-unclean", partition }))],
  ["ElectPeriodically", electPeriodically],
  ["AlterMinInsyncReplicas", ofTopic(({ minInsyncReplicas }) => [{ is: "configure", minInsyncReplicas }])],
  ["AllowUncleanElection", ofTopic(() => [{ is: "configure", uncleanElection: true }])],
  ["CreateTopic", createTopic],
  ["ExpandTopic", expandTopic],
  ["DeleteTopic", ofTopic(() => [{ is: "delete" }])],
])

/** For the faults without a translation: a pattern for the action's name, and what running it would need. */
const requiredTools: readonly (readonly [RegExp, string])[] = [
  [/^(LearnerTimesOut|TimeOutEarly)$/, "a server that pauses at the right moment"],
  [/^(HealLink|CutSite|HealSite|DelayChannel)$/, "more control of the network than cutting off one broker"],
  [/^Restart\w+Without|Tail$|Snapshot$|^FailDisk$/, "a change to the files of a server"],
  [/^Fail(?!Site)|^Begin|^CrashWhile|^Resend|Late$|Early$|TimesOut$|BeforeFencing$/, "a hook inside a server"],
]

/** Why a fault or a request cannot be done to real servers. Undefined if it can. */
export function whyNoMove({ action, choice }: Step): string | undefined {
  if (action === "Produce" && (choice as Choice).acks === "0") return "gets no response, so there is nothing to compare"
  if (translations.has(action)) return undefined
  const needed = requiredTools.find(([names]) => names.test(action))?.[1]
  return needed === undefined ? "is not an event that replay can cause on real servers" : `needs ${needed}`
}

/** The moves that do a fault or a request to real servers. */
export function translateStep({ action, choice }: Step, context: MoveContext): readonly LockstepMove[] {
  const translation = translations.get(action)
  invariant(translation, `${action} cannot run on real servers`)
  return translation(choice as Choice, context)
}
