/**
 * How a broker becomes the controller, and how it resigns. Each broker watches /controller. If the node is missing, a
 * broker tries to create it and to raise /controller_epoch in one transaction, which only one broker can win. The
 * winner starts with an empty cache, and its first event, `failover`, reads everything from ZooKeeper.
 *
 * `controllers[me]` is not null while broker `me` believes that it is the controller. A broker learns late that it has
 * been replaced, so several brokers can believe that at once.
 */
import type { Draft } from "immer"
import { brokerProcess } from "../../broker/names.ts"
import type { BrokerId } from "../../broker/state.ts"
import type { ZkOperation, ZkResult } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import { requestIfPossible } from "../zookeeper-purpose.ts"
import { abortAlterPartition } from "./alter-partition.ts"
import { decideToStand, endCandidacy, standsWheneverAbsent } from "./candidacy.ts"
import { dropRequests } from "./control-requests.ts"
import { beginShutdown } from "./controlled-shutdown.ts"
import {
  continuesWhenReplaced,
  ignoresChangesAfterResigning,
  remembersReassignments,
  watchesControllerEpoch,
} from "./controller-election.variants.ts"
import { enqueue } from "./event-queue.ts"
import { targetsOf } from "./reassignment-start.ts"
import type { ControllerTask, ReceivedAlterPartition } from "./state.ts"

/** Reads who the controller is, with a watch for changes, and the last controller epoch. */
export function lookUpController(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  requestIfPossible(draft, me, { kind: "controllerLookup" }, [
    { op: "exists", path: paths.controller, watch: true },
    { op: "getData", path: paths.controller },
    { op: "getData", path: paths.controllerEpoch, watch: watchesControllerEpoch(kafka) },
  ])
}

/**
 * A broker has learned who the controller is. It resigns if it was the controller and is not any more. It may stand for
 * election if there is no controller. If the node belongs to its own session, it was elected and the response was lost.
 */
export function handleControllerLookup(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  results: readonly ZkResult[],
): void {
  // These are the results of the three reads in `lookUpController`.
  const [controller, , epoch] = results
  if (!epoch?.ok || epoch.version === undefined) return
  const isOwn = controller?.ok && controller.ephemeralOwner === draft.zkClients[brokerProcess(me)]?.session
  const isBusy = isWithinEvent(draft.controllers[me]?.task) && !continuesWhenReplaced(kafka)
  if (!isOwn && isBusy) {
    enqueue(kafka, draft, me, "controllerChange")
    return
  }
  if (!controller?.ok) {
    if (!draft.controllers[me]?.isReplaced) resign(kafka, draft, me)
    const next = Number(epoch.data) + 1
    // In old releases, a broker that has failed to resign cleanly is barred from later elections.
    if (!draft.brokers[me]?.isBarred && decideToStand(kafka, draft, me, next))
      standForElection(draft, me, next, epoch.version)
    return
  }
  endCandidacy(draft, me)
  // `resignedIn` is a session in which the broker has resigned although its node stayed. That node is no new election.
  if (!isOwn) handleOtherController(kafka, draft, me)
  else if (draft.controllers[me] === null && draft.brokers[me]?.resignedIn !== controller.ephemeralOwner)
    becomeController(kafka, draft, me, Number(epoch.data), epoch.version)
}

/**
 * A controller finishes its event before it resigns. The read with which an event begins is not yet part of it. Two reads do
 * count: that of the failover, and `states`, which follows refused writes in the middle of an event.
 */
const isWithinEvent = (task: ControllerTask | null = null): boolean =>
  task !== null && (task.kind !== "reading" || task.event === "failover" || task.event === "states")

/** Another broker is the controller. */
function handleOtherController(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = draft.controllers[me]
  if (controller && continuesWhenReplaced(kafka)) controller.isReplaced = true
  else resign(kafka, draft, me)
}

/**
 * Creates `/controller` and raises the controller epoch in one transaction
 * (KafkaZkClient.registerControllerAndIncrementControllerEpoch).
 */
function standForElection(draft: Draft<ClusterState>, me: BrokerId, epoch: number, version: number): void {
  delete draft.brokers[me]?.resignedIn
  const operations: ZkOperation[] = [
    {
      op: "multi",
      operations: [
        { op: "create", path: paths.controller, data: { broker: me }, ephemeral: true },
        { op: "setData", path: paths.controllerEpoch, data: epoch, version },
      ],
    },
  ]
  requestIfPossible(draft, me, { kind: "controllerElection", epoch }, operations)
}

export function handleElectionResult(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  epoch: number,
  [result]: readonly ZkResult[],
): void {
  endCandidacy(draft, me, epoch)
  // The second operation of the multi has written /controller_epoch. Every later write checks the version that it has produced.
  const version = result?.ok ? result.results?.[1] : undefined
  if (version?.ok && version.version !== undefined) becomeController(kafka, draft, me, epoch, version.version)
  else lookUpController(kafka, draft, me)
}

/**
 * A new controller knows nothing. It reads everything before it does anything (KafkaController.onControllerFailover).
 * `isInFailover` is set only if one of the two rules that read it is in effect.
 */
function becomeController(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  epoch: number,
  epochVersion: number,
): void {
  draft.controllers[me] = {
    epoch,
    epochVersion,
    ...(kafka.behaviour.makesRedundantWrites || !standsWheneverAbsent(kafka) ? { isInFailover: true } : {}),
    ...(draft.brokers[me]?.hasUnsentRequests ? { failsReplicaChanges: true } : {}),
    queue: [],
    task: null,
    starting: {},
    live: {},
    shuttingDown: [],
    leaving: null,
    topics: {},
    states: {},
    deletions: {},
    reassignments: {},
  }
  enqueue(kafka, draft, me, "failover")
}

/** The broker's session is over, and with it all queued events (KafkaController.processExpire). */
export function handleSessionEnd(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  endCandidacy(draft, me)
  resign(kafka, draft, me)
}

/**
 * Resigns as controller: forgets everything cached, drops requests that are not sent yet, and responds to brokers that wait
 * for it.
 */
export function resign(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = draft.controllers[me]
  const broker = draft.brokers[me]
  if (!controller || !broker) return
  if (remembersReassignments(kafka)) broker.remembered = targetsOf(controller)
  const { task, leaving } = controller
  draft.controllers[me] = null
  if (ignoresChangesAfterResigning(kafka)) broker.hasResigned = true
  // The broker is no controller any more, so this call only rejects the controlled shutdown that was in progress.
  if (leaving) beginShutdown(kafka, draft, me, { ...leaving })
  if (task && "asked" in task) abortAlterPartition(draft, me, task.asked as ReceivedAlterPartition)
  for (const broker of kafka.brokers) dropRequests(draft, me, broker)
}
