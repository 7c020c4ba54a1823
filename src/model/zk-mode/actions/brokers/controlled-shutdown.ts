import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { type BrokerAndController, brokersAndControllers } from "../../../broker/actions/participants.ts"
import { isServing, isUp } from "../../../broker/liveness.ts"
import { brokerProcess } from "../../../broker/names.ts"
import type { BrokerId } from "../../../broker/state.ts"
import { send } from "../../../network/channels.ts"
import { canConnect, canRequest, type EnsembleSetup, servingIds } from "../../../zookeeper/index.ts"
import { beginShutdown } from "../../controller/controlled-shutdown.ts"
import { continueWork } from "../../controller/next-work.ts"
import type { ZkKafka } from "../../kafka.ts"
import { hasConnection } from "../../replica/alter-partition-manager.ts"
import type { ClusterState } from "../../state.ts"
import { channelOf, isArriving, takeMessage } from "../controller/channels.ts"
import { stopCleanly } from "./interrupted-load.ts"

/** controlled.shutdown.max.retries */
const attemptsMax = 3

type Choice = { readonly broker: BrokerId }

/**
 * A broker that stops on purpose first asks the controller to move its leaderships away. It stops once that is done, or
 * cannot be done. Its `shutdown` has the `attempts` that are left, and the controller that it has `asked`, which is
 * null between attempts. A response lists the `remaining` partitions that it still leads, or has null for an error.
 */
export function controlledShutdownActions(kafka: ZkKafka, ensemble: EnsembleSetup): Action<ClusterState>[] {
  const choices: Choice[] = kafka.brokers.map((broker) => ({ broker }))
  const pairs = brokersAndControllers(kafka)
  const cites = ["kafka.controlled-shutdown", "kafka.stopping-leader", "kafka.shutdown-lookup"]

  const shutDownBroker = action<ClusterState, Choice>("ShutDownBroker", {
    kind: "workload",
    spends: "controlledShutdowns",
    cites,
    choices,
    guard: (state, { broker }) => isServing(state, broker) && state.brokers[broker]?.shutdown === null,
    effect(draft, { broker }) {
      const stopping = draft.brokers[broker]
      if (stopping) stopping.shutdown = { attempts: attemptsMax, asked: null }
      if (skipsRequest(kafka)) stopCleanly(kafka, draft, broker)
      else if (!waitsForZooKeeper(kafka, draft, broker)) sendControlledShutdown(draft, broker)
    },
  })

  const handleControlledShutdown = action<ClusterState, BrokerAndController>("HandleControlledShutdown", {
    kind: "protocol",
    cites: [...cites, "kafka.controller-event-loop"],
    choices: pairs,
    guard: (state, { broker, controller }) =>
      isArriving(state, broker, controller, "ControlledShutdown") &&
      isServing(state, controller) &&
      (state.controllers[controller]?.task ?? null) === null,
    effect(draft, { broker, controller }) {
      const { brokerEpoch } = takeMessage(draft, broker, controller, "ControlledShutdown")
      if (beginShutdown(kafka, draft, controller, { broker, brokerEpoch })) continueWork(kafka, draft, controller)
    },
  })

  const handleControlledShutdownResponse = action<ClusterState, BrokerAndController>(
    "HandleControlledShutdownResponse",
    {
      kind: "protocol",
      cites,
      choices: pairs,
      guard: (state, { broker, controller }) =>
        isArriving(state, controller, broker, "ControlledShutdownResponse") && isUp(state, broker),
      effect(draft, { broker, controller }) {
        const { brokerEpoch, remaining } = takeMessage(draft, controller, broker, "ControlledShutdownResponse")
        const stopping = draft.brokers[broker]
        if (!stopping?.shutdown || stopping.shutdown.asked !== controller || stopping.brokerEpoch !== brokerEpoch)
          return
        if (remaining?.length === 0) stopCleanly(kafka, draft, broker)
        else stopping.shutdown.asked = null
      },
    },
  )

  /**
   * The broker stops waiting for a controller that is blocked without ZooKeeper. That controller keeps the request, and handles
   * it when it has a connection again.
   */
  const controlledShutdownTimesOut = action<ClusterState, Choice>("ControlledShutdownTimesOut", {
    kind: "protocol",
    cites: ["kafka.shutdown-timeout"],
    choices,
    guard(state, { broker }) {
      const controller = state.brokers[broker]?.shutdown?.asked ?? null
      return controller !== null && isBlocked(ensemble, state, controller) && !hasNoRequest(state, broker)
    },
    effect(draft, { broker }) {
      const shutdown = draft.brokers[broker]?.shutdown
      if (shutdown) shutdown.asked = null
    },
  })

  const retryControlledShutdown = action<ClusterState, Choice>("RetryControlledShutdown", {
    kind: "protocol",
    cites,
    choices,
    guard: (state, { broker }) =>
      hasNoRequest(state, broker) && canRetry(state, broker) && !waitsForZooKeeper(kafka, state, broker),
    effect: (draft, { broker }) => sendControlledShutdown(draft, broker),
  })

  const stopWithoutController = action<ClusterState, Choice>("StopWithoutController", {
    kind: "protocol",
    cites,
    choices,
    guard: (state, { broker }) =>
      hasNoRequest(state, broker) && !canRetry(state, broker) && !waitsForZooKeeper(kafka, state, broker),
    effect: (draft, { broker }) => stopCleanly(kafka, draft, broker),
  })

  return [
    shutDownBroker,
    handleControlledShutdown,
    handleControlledShutdownResponse,
    controlledShutdownTimesOut,
    retryControlledShutdown,
    stopWithoutController,
  ]
}

/** Sends the request to the controller that the broker's metadata names, on a new connection. */
function sendControlledShutdown(draft: Draft<ClusterState>, broker: BrokerId): void {
  const stopping = draft.brokers[broker]
  const controller = draft.metadata[broker]?.controller ?? null
  if (!stopping?.shutdown || stopping.brokerEpoch === null) return
  stopping.shutdown.attempts -= 1
  if (controller === null || !hasConnection(draft, broker, controller)) return
  stopping.shutdown.asked = controller
  send(draft.controllerRequestChannels, brokerProcess(broker), brokerProcess(controller), {
    kind: "ControlledShutdown",
    brokerEpoch: stopping.brokerEpoch,
  })
}

/** Whether a broker that is shutting down has no request whose response can still arrive. */
function hasNoRequest(state: Visible<ClusterState>, broker: BrokerId): boolean {
  const shutdown = state.brokers[broker]?.shutdown ?? null
  if (shutdown === null || !isUp(state, broker)) return false
  const { asked: controller } = shutdown
  if (controller === null || !hasConnection(state, broker, controller)) return true
  // The controller is working on the request.
  if (state.controllers[controller]?.leaving?.broker === broker) return false
  const isAboutShutdown = ({ kind }: { readonly kind: string }) => kind.startsWith("ControlledShutdown")
  const hasMessage = (from: BrokerId, to: BrokerId) => channelOf(state, from, to)?.some(isAboutShutdown)
  return !hasMessage(broker, controller) && !hasMessage(controller, broker)
}

/** Whether a controller waits for ZooKeeper, and has no server to connect to. It handles no other event meanwhile. */
function isBlocked(ensemble: EnsembleSetup, state: Visible<ClusterState>, controller: BrokerId): boolean {
  const process = brokerProcess(controller)
  if (!state.controllers[controller]?.task || canRequest(state, process)) return false
  return !servingIds(ensemble).some((server) => canConnect(state, process, server, ensemble.behaviour))
}

function canRetry(state: Visible<ClusterState>, broker: BrokerId): boolean {
  const controller = state.metadata[broker]?.controller ?? null
  const left = state.brokers[broker]?.shutdown?.attempts ?? 0
  return left > 0 && controller !== null && isServing(state, broker) && hasConnection(state, broker, controller)
}

/** Before KAFKA-9189 each attempt began with a read of /controller, which waited for a connection without a time limit. */
const waitsForZooKeeper = ({ behaviour }: ZkKafka, state: Visible<ClusterState>, broker: BrokerId): boolean =>
  behaviour.shutdownLookup === "zooKeeper" &&
  (state.brokers[broker]?.shutdown?.attempts ?? 0) > 0 &&
  !canRequest(state, brokerProcess(broker))

/** A mutant: a broker stops while it still leads. */
const skipsRequest = ({ behaviour }: ZkKafka): boolean => behaviour.shutdownRequest === "skipped"
