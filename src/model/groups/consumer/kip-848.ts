/**
 * A consumer with the group protocol of KIP-848. An assignment arrives in a heartbeat response and waits in `received`.
 * The consumer then queues `tasks` for its application's thread: commit, revoke, assign and acknowledge. After the last
 * of them the assignment is `applied`, and the next heartbeat reports it. `owes` says what that heartbeat must contain.
 * `it` is one consumer, and `own` is its state.
 */
import { sameData } from "../../../engine/data.ts"
import type { PartitionName } from "../../broker/ids.ts"
import type { ConsumerGroupHeartbeat, GroupResponse } from "../coordinator/requests.ts"
import { endExemption } from "../faults.ts"
import { noteFreshJoin } from "../history.ts"
import { type ConsumerTask, type GroupConsumer, union, without } from "../state.ts"
import { loseAll, releasePartitions } from "./positions.ts"
import {
  awaits,
  type ConsumerProcess,
  type ConsumerView,
  fail,
  identityOf,
  lastCommit,
  revoke,
  send,
} from "./process.ts"

/** The assignment that a consumer is applying. It finishes that one even if a newer one arrives. */
const inProgress = ({ tasks }: GroupConsumer): readonly PartitionName[] | undefined =>
  tasks.flatMap((task) => (task.does === "acknowledge" ? [task.partitions] : []))[0]

/** Whether a consumer of KIP-848 can join, or begin to apply an assignment (AbstractMembershipManager.maybeReconcile). */
export function mustRebalanceKip848(it: ConsumerView): boolean {
  const { own, settings } = it
  const isInPoll = own.tasks.length === 0
  if (own.phase === "unjoined") return isInPoll && (own.owned.length > 0 || !awaits(it, "ConsumerGroupHeartbeat"))
  if (own.received === null || inProgress(own) !== undefined || own.tasks.at(-1)?.does === "leave") return false
  return (
    // While the application is busy, only a consumer without auto-commit can begin, and normally only to add
    // partitions.
    isInPoll || (!settings.autoCommit && (without(own.owned, own.received).length === 0 || revokesInBackground(own)))
  )
}

/**
 * Queues the tasks that apply a received assignment. Without one the consumer is outside the group: it first loses the
 * partitions that it still owns, and joins in a later step.
 */
export function rebalanceKip848(it: ConsumerProcess): void {
  const { own } = it
  const partitions = own.received
  if (partitions === null) {
    if (own.owned.length > 0) loseAll(it)
    else joinWithEpochZero(it)
    return
  }
  own.received = null
  if (revokesInBackground(own)) releasePartitions(it, without(own.owned, partitions))
  const changes: ConsumerTask[] = [
    ...lastCommit(it),
    ...revoke(it, without(own.owned, partitions)),
    { does: "assigned", partitions: without(partitions, own.owned) },
  ]
  own.tasks = [...own.tasks, ...(sameData(own.applied, partitions) ? [] : changes), { does: "acknowledge", partitions }]
}

function joinWithEpochZero(it: ConsumerProcess): void {
  const { own, connection } = it
  if (own.memberId === "" && !waitsForMemberId(it)) {
    connection.ids += 1
    own.memberId = `${it.name}.${connection.ids}`
  }
  Object.assign(own, { phase: "joining", epoch: 0, owes: "everything" })
  noteFreshJoin(it.draft, it.name)
}

/** The next heartbeat. A consumer lists its partitions only when it has finished an assignment, and after a failure (HeartbeatState.buildRequestData). */
export function buildKip848Heartbeat(it: ConsumerView): ConsumerGroupHeartbeat | null {
  const { own } = it
  if (own.phase === "unjoined") return null
  const listed = union(own.applied ?? [], reportedInAdvance(it))
  const isFull = own.owes === "everything"
  const topics = isFull || !sameData(own.topics, own.sentTopics) ? own.topics : null
  return {
    kind: "ConsumerGroupHeartbeat",
    ...identityOf(it),
    memberEpoch: own.epoch,
    topics,
    owned: own.owes === "nothing" ? null : listed,
    isFull,
  }
}

export function leaveKip848(it: ConsumerProcess): void {
  const memberEpoch = it.settings.instanceId === undefined ? -1 : -2
  if (it.own.phase !== "unjoined" || leavesWhileFenced(it))
    send(it, {
      kind: "ConsumerGroupHeartbeat",
      ...identityOf(it),
      memberEpoch,
      topics: null,
      owned: null,
      isFull: false,
    })
  becomeFenced(it)
}

/** The task in flight ends, but the rest of an assignment is dropped. The next poll loses all partitions. */
function becomeFenced({ own }: ConsumerProcess): void {
  const tasks = own.tasks.filter(({ does }, at) => at === 0 || !["assigned", "revoked", "acknowledge"].includes(does))
  Object.assign(own, { phase: "unjoined", epoch: -1, received: null, applied: null, owes: "nothing", tasks })
}

export function handleKip848Response(
  it: ConsumerProcess,
  { error, memberId, generation, partitions }: GroupResponse,
): void {
  const { own } = it
  if (own.phase === "unjoined") return
  if (error === "NONE") {
    endExemption(it.draft, "missedEpoch", it.name)
    Object.assign(own, { phase: "stable", memberId, epoch: generation })
    if (partitions !== undefined && !sameData(partitions, own.received ?? inProgress(own) ?? own.applied))
      own.received = partitions
  } else if (error === "NOT_COORDINATOR") own.owes = "everything"
  else if (error === "FENCED_MEMBER_EPOCH" || error === "UNKNOWN_MEMBER_ID") becomeFenced(it)
  else fail(it, error)
}

// Variants of these rules.

/** An older rule: partitions were revoked while a poll had collected their records. Only `revocation: inBackground` has that task. */
const revokesInBackground = ({ tasks }: GroupConsumer): boolean => tasks[0]?.does === "collected"

/** A mutant: the coordinator generates the member id. */
const waitsForMemberId = ({ rules }: ConsumerView): boolean => rules.memberId === "ofCoordinator"

/** An unreleased fix: a fenced consumer sends a leave heartbeat too. */
const leavesWhileFenced = ({ own, rules }: ConsumerView): boolean => own.memberId !== "" && rules.fencedLeave === "sent"

/** An unreleased fix: a heartbeat also lists the partitions that the consumer has yet to add. */
function reportedInAdvance({ own, rules }: ConsumerView): readonly PartitionName[] {
  const coming = union(inProgress(own) ?? [], own.received ?? [])
  return coming.length > 0 && rules.reportedPartitions === "granted" ? coming : []
}
