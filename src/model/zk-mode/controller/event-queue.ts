/**
 * The event loop of the controller on broker `me`. An event carries no data, and begins with a read of ZooKeeper. The
 * controller then works through it in tasks. A task is one batch of ZooKeeper requests, and the controller does nothing
 * else until their response arrives. So it has at most one task, and is idle when `task` is null.
 */
import type { Draft } from "immer"
import { brokerProcess } from "../../broker/names.ts"
import type { BrokerId } from "../../broker/state.ts"
import { canRequest, request } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import type { ZooKeeperPurpose } from "../zookeeper-purpose.ts"
import type { ControllerEvent, ControllerTask, FailingPoint } from "./state.ts"
import { buildOperations } from "./zookeeper-operations.ts"

/**
 * Adds an event to the queue of an active controller, unless it is there already, and handles it at once if the
 * controller is idle.
 */
export function enqueue(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, event: ControllerEvent): void {
  const controller = draft.controllers[me]
  if (!controller) return
  if (!controller.queue.includes(event)) controller.queue.push(event)
  if (controller.task === null) startNextEvent(kafka, draft, me)
}

/**
 * Starts the next event of the queue. The controller handles one event at a time, and reads ZooKeeper only now
 * (KAFKA-5879).
 */
export function startNextEvent(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const event = draft.controllers[me]?.queue.shift()
  if (event !== undefined) startTask(kafka, draft, me, { kind: "reading", event, partitions: kafka.partitions })
}

/** Starts a task: a batch of requests to ZooKeeper. */
export function startTask(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, task: ControllerTask): void {
  const controller = draft.controllers[me]
  if (!controller) return
  controller.task = task as Draft<ControllerTask>
  sendTask(kafka, draft, me)
}

/**
 * Sends the requests of the current task, for the first time or again after a lost connection (KafkaZkClient retries
 * until connected).
 */
export function sendTask(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = draft.controllers[me]
  if (!controller?.task || !canRequest(draft, brokerProcess(me))) return
  const purpose: ZooKeeperPurpose = { kind: "controllerTask", epoch: controller.epoch }
  request(draft, brokerProcess(me), buildOperations(kafka, controller, controller.task), purpose)
}

/**
 * Whether a fault has armed an unexpected error for this point, so that the event ends here. The error happens once,
 * and the controller forgets the broker changes that it has read and not yet handled.
 */
export function failsAt(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  point: ControllerEvent | FailingPoint,
): boolean {
  const controller = draft.controllers[me]
  if (controller?.failsAt !== point) return false
  delete controller.failsAt
  if (repeatsFailedWork(kafka)) return false
  delete controller.registered
  return true
}

/** A fix that no release has: the controller tries again, and so completes the event. */
const repeatsFailedWork = ({ behaviour }: ZkKafka): boolean => behaviour.failedEvent === "repeated"
