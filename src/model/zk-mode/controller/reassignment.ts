/**
 * The state machine of a partition reassignment in the ZooKeeper mode. The usual order of its steps is `asked` (store
 * the old and new replicas together), `deciding` (bump the leader epoch), `waiting` (until the new replicas are in the
 * ISR), `removing` (stop the old replicas) and `storing` (store the target alone). `dropping` first stops replicas that
 * only a replaced reassignment wanted.
 *
 * A step that writes to ZooKeeper starts a task, which names the next step as `to`. The reassignment moves there only
 * when the write has succeeded. `me` is the broker on which the controller runs.
 */
import type { Draft } from "immer"
import { reassignElection } from "../../broker/decisions/leader-election.ts"
import { reassignTo, targetReplicas } from "../../broker/decisions/reassignment.ts"
import { noBroker } from "../../broker/ids.ts"
import { topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkBehaviour, ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { sendPartitionStates } from "./announcements.ts"
import { assignmentOf, isComplete, markFinished, setReassignmentStep } from "./assignments.ts"
import { isEligible, viewForPartition } from "./context.ts"
import { sendStopReplica } from "./control-requests.ts"
import { holdForReassignments, wasAskedToDelete } from "./deletion-state.ts"
import { electLeader } from "./elect-leader.ts"
import { failsAt, startTask } from "./event-queue.ts"
import {
  controllerIn,
  type PartitionTransition,
  type ReassignmentStep,
  type StoredPartition,
  type ZkController,
} from "./state.ts"
import { stateInNewEpoch, withoutReplicas } from "./transitions.ts"
import { isTracked } from "./untracked-replicas.ts"

/**
 * Continues reassignments until one of them needs ZooKeeper. Returns whether a task was started. Call this whenever the
 * controller has learned of a new ISR, because the target replicas of a reassignment may be in sync now.
 */
export function continueReassignments(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): boolean {
  const partitions = Object.keys(draft.controllers[me]?.reassignments ?? {}).sort()
  for (const partition of partitions) if (runStep(kafka, draft, me, partition)) return true
  return false
}

/**
 * Runs the current step of a reassignment, and those after it that need no task. Returns whether a task was started.
 */
function runStep(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, partition: PartitionName): boolean {
  const controller = draft.controllers[me]
  const step = controller?.reassignments[partition]
  const stored = controller?.states[partition]
  if (!controller || !step || (stored && stored.controllerEpoch > controller.epoch)) return false
  const assignment = assignmentOf(controller, partition)
  const target = targetReplicas(assignment)
  switch (step.kind) {
    case "asked": {
      const next = reassignTo(assignment, step.target)
      const dropped = assignment.replicas.filter((broker) => !next.replicas.includes(broker))
      if (stored?.isr.every((broker) => dropped.includes(broker)) && protectsIsr(kafka.behaviour)) {
        markFinished(kafka, controller, partition, step.target)
        return decide(kafka, draft, me, partition)
      }
      const to: ReassignmentStep = dropped.length > 0 ? { kind: "dropping", replicas: dropped } : { kind: "deciding" }
      startTask(kafka, draft, me, { kind: "assigning", partition, assignment: next, to })
      return true
    }
    case "stalled":
      return false
    case "waiting":
      return isComplete(assignment, stored) && decide(kafka, draft, me, partition)
    case "deciding":
      return decide(kafka, draft, me, partition)
    case "dropping":
    case "removing": {
      const replicas = step.replicas.filter((broker) => canChange(controller, partition, broker))
      const removal = stored && nextRemoval(kafka.behaviour, stored, { ...step, replicas })
      if (removal) return writeState(kafka, draft, me, partition, removal.after, removal.to)
      // Kafka repeats the state even if no replica has left the ISR. Only a replica that has just been added lacks it.
      const isRepeated = kafka.behaviour.removesReplicasOneByOne && step.last === undefined && replicas.length > 0
      if (isRepeated && controller.deletions[topicOf(partition)] === undefined)
        sendPartitionStates(draft, me, [partition])
      // As in Kafka, one request stops the replicas, and a second one deletes them.
      sendStopReplica(draft, me, replicas, [partition], false)
      sendStopReplica(draft, me, replicas, [partition], true)
      controller.reassignments[partition] = { kind: step.kind === "dropping" ? "deciding" : "storing" }
      return runStep(kafka, draft, me, partition)
    }
    case "storing": {
      const outcome = { replicas: target, adding: [], removing: [] }
      startTask(kafka, draft, me, { kind: "assigning", partition, assignment: outcome, to: null })
      return true
    }
  }
}

/**
 * While a target replica is not in sync, the controller raises the leader epoch, so that old and new replicas learn of
 * each other (phase A). Once all are in sync, one of them leads in a new epoch, and the removed brokers are no replicas
 * any more (phase B). Returns whether a task was started.
 */
function decide(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, partition: PartitionName): boolean {
  const controller = controllerIn(draft, me)
  const stored = controller.states[partition]
  holdForReassignments(kafka, controller, [topicOf(partition)])
  if (!stored) {
    // Kafka fails here for a partition that never had a leader, and still counts the reassignment as running.
    setReassignmentStep(controller, partition, { kind: "stalled" })
    return false
  }
  const assignment = assignmentOf(controller, partition)
  const target = targetReplicas(assignment)
  if (!isComplete(assignment, stored)) {
    if (!failsAt(kafka, draft, me, "reassignment"))
      return writeState(kafka, draft, me, partition, stored, { kind: "waiting" })
    setReassignmentStep(controller, partition, forgetsFailedStart(kafka.behaviour) ? null : { kind: "waiting" })
    markFinished(kafka, controller, partition, target)
    return false
  }
  const known = viewForPartition(controller, partition)
  const isLive = (broker: BrokerId) => isEligible(known, broker)
  const keepsLeader = stored.leader !== null && target.includes(stored.leader) && isLive(stored.leader)
  const election = { partition, election: "failover", replicas: target, stored, isActive: isLive } as const
  const canElect = !keepsLeader && !controller.deletions[topicOf(partition)]
  const elected = canElect ? electLeader(kafka, known, reassignElection, election) : keepsLeader ? stored : null
  const to: ReassignmentStep = { kind: "removing", replicas: assignment.removing }
  if (elected !== null) {
    const isr = endsInOneWrite(kafka.behaviour) ? elected.isr.filter((broker) => target.includes(broker)) : elected.isr
    return writeState(kafka, draft, me, partition, { leader: elected.leader, isr }, to)
  }
  setReassignmentStep(controller, partition, to)
  return runStep(kafka, draft, me, partition)
}

/** Whether Kafka's state machine lets the controller take a replica offline. */
const canChange = (controller: ZkController, partition: PartitionName, broker: BrokerId): boolean =>
  !controller.failsReplicaChanges &&
  isTracked(controller, partition, broker) &&
  !wasAskedToDelete(controller, partition, broker)

/** The next write by which replicas leave the ISR, and the step after it. Null if none is left. */
function nextRemoval(
  { removesReplicasOneByOne }: ZkBehaviour,
  stored: StoredPartition,
  step: Extract<ReassignmentStep, { kind: "dropping" | "removing" }>,
): { after: Pick<StoredPartition, "leader" | "isr">; to: ReassignmentStep } | null {
  if (removesReplicasOneByOne) {
    const left = step.replicas.filter((broker) => stored.isr.includes(broker) && broker > (step.last ?? noBroker))
    const last = Math.min(...left)
    return left.length === 0 ? null : { after: withoutReplicas(stored, [last]), to: { ...step, last } }
  }
  const after = withoutReplicas(stored, step.replicas)
  return after.leader === stored.leader && after.isr.length === stored.isr.length ? null : { after, to: step }
}

function writeState(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  partition: PartitionName,
  after: Pick<StoredPartition, "leader" | "isr">,
  to: ReassignmentStep,
): boolean {
  const controller = draft.controllers[me]
  const stored = controller?.states[partition]
  if (!controller || !stored) return false
  const next = stateInNewEpoch(kafka, controller, stored, after)
  const transition: PartitionTransition = { partition, next, expected: stored.version }
  startTask(kafka, draft, me, { kind: "reassigning", transition, to })
  return true
}

/** Before KAFKA-9089 a reassignment whose start had failed never continued. */
const forgetsFailedStart = ({ failedReassignment }: ZkBehaviour): boolean => failedReassignment === "forgotten"

/** A fix that no release has: the controller rejects a request that removes the whole ISR, and continues the earlier one. */
const protectsIsr = ({ cancellation }: ZkBehaviour): boolean => cancellation === "keepsIsr"

/** A fix that no release has: the old replicas leave the ISR before the leader stops waiting for them. */
const endsInOneWrite = ({ reassignmentEnd }: ZkBehaviour): boolean => reassignmentEnd === "oneWrite"
