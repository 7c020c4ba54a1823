import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { drop } from "../../../network/channels.ts"
import type { Kafka } from "../../config.ts"
import { isUp } from "../../liveness.ts"
import { brokerProcess, clientProcess, replicaName } from "../../names.ts"
import { recoverWithoutTail, resetAfterRestart } from "../../replica/log.ts"
import type { BrokerId, BrokerState, DataPlane, Replica } from "../../state.ts"
import type { StoredMetadata } from "../../stored-metadata.ts"
import { canLoseTail, loseData, loseFlushedSegments } from "./data-loss.ts"

type Choice = { readonly broker: BrokerId }

/** A broker process that runs and is not registered yet. */
export const newBroker = (): Draft<BrokerState> => ({
  status: "up",
  brokerEpoch: null,
  registeredSession: null,
  controllerEpoch: 0,
  activeController: null,
  isrUpdates: {},
  checkpoints: false,
  shutdown: null,
  minInsyncReplicas: {},
})

/** How the processes of brokers start and stop, where more than the data plane takes part in it. */
export interface BrokerLifecycle<S extends DataPlane> {
  start(draft: Draft<S>, broker: BrokerId): void
  stop(draft: Draft<S>, broker: BrokerId, status: "crashed" | "removed"): void
  /** Whether a stopped broker is known to have forced its logs to disk, as it does in a controlled shutdown. */
  hasFlushed?(state: Visible<S>, broker: BrokerId): boolean
  /** Removes what a broker keeps on its disk beside logs and checkpoints. */
  emptyDisk?(draft: Draft<S>, broker: BrokerId): void
  /** Tells a broker that is about to start that it may have lost records. */
  noteLoss?(draft: Draft<S>, broker: BrokerId): void
  /** The metadata of a state, to tell which lost records matter. */
  metadata(draft: Draft<S>): StoredMetadata
}

/** Broker processes crash and restart, and brokers are added and removed. */
export function lifecycleActions<S extends DataPlane>(kafka: Kafka, processes: BrokerLifecycle<S>): Action<S>[] {
  const choices: Choice[] = kafka.brokers.map((broker) => ({ broker }))
  const isCrashed = (state: Pick<DataPlane, "brokers">, { broker }: Choice) =>
    state.brokers[broker]?.status === "crashed"
  const holdsRecords = (state: Pick<DataPlane, "replicas">, { broker }: Choice) =>
    kafka.partitions.some((partition) => (state.replicas[replicaName(broker, partition)]?.log.length ?? 0) > 0)

  const crashBroker = action<S, Choice>("CrashBroker", {
    kind: "fault",
    spends: "brokerCrashes",
    cites: ["network.crash", "kafka.restart"],
    choices,
    guard: (state, { broker }) => isUp(state, broker),
    effect: (draft, { broker }) => processes.stop(draft, broker, "crashed"),
  })

  const restartBroker = action<S, Choice>("RestartBroker", {
    kind: "healing",
    cites: ["kafka.restart", "kafka.interrupted-load"],
    choices,
    guard: isCrashed,
    effect: (draft, { broker }) => processes.start(draft, broker),
  })

  // After a power failure, each log lacks its last batch. `loseData` takes a function that returns what is left of a replica. If
  // every record is flushed, `canLoseTail` holds only under an old bug that lost flushed segments. No property exempts that loss.
  const restartBrokerWithoutTail = action<S, Choice>("RestartBrokerWithoutTail", {
    kind: "fault",
    spends: "lostTails",
    cites: ["kafka.restart", "kafka.epoch-recovery", "kafka.segment-flush"],
    choices,
    guard: (state, choice) =>
      canLoseTail(kafka) &&
      isCrashed(state, choice) &&
      holdsRecords(state, choice) &&
      processes.hasFlushed?.(state, choice.broker) !== true,
    effect(draft, { broker }) {
      if (kafka.behaviour.flushesEveryRecord) loseFlushedSegments(kafka, draft, broker)
      else
        loseData(kafka, draft, processes.metadata(draft), broker, (replica) => {
          recoverWithoutTail(kafka.behaviour, replica)
          return replica
        })
      processes.noteLoss?.(draft, broker)
      processes.start(draft, broker)
    },
  })

  // Here nothing is left of any replica, so that function returns null.
  const restartBrokerWithoutDisk = action<S, Choice>("RestartBrokerWithoutDisk", {
    kind: "fault",
    spends: "lostDisks",
    cites: ["kafka.restart"],
    choices,
    guard: (state, choice) => isCrashed(state, choice) && holdsRecords(state, choice),
    effect(draft, { broker }) {
      loseData(kafka, draft, processes.metadata(draft), broker, () => null)
      draft.checkpoints[broker] = {}
      processes.emptyDisk?.(draft, broker)
      processes.noteLoss?.(draft, broker)
      processes.start(draft, broker)
    },
  })

  const addBroker = action<S, Choice>("AddBroker", {
    kind: "workload",
    spends: "brokersAdded",
    cites: ["kafka.broker-registration"],
    choices,
    guard: (state, { broker }) => state.brokers[broker]?.status === "absent",
    effect: (draft, { broker }) => processes.start(draft, broker),
  })

  const removeBroker = action<S, Choice>("RemoveBroker", {
    kind: "workload",
    spends: "brokersRemoved",
    cites: ["kafka.broker-failure"],
    choices,
    guard: (state, { broker }) => isUp(state, broker),
    effect: (draft, { broker }) => processes.stop(draft, broker, "removed"),
  })

  return [crashBroker, restartBroker, restartBrokerWithoutTail, restartBrokerWithoutDisk, addBroker, removeBroker]
}

/**
 * What becomes of a broker's replicas, metadata and connections when its process stops. A replica loses all but its log at the
 * stop already (`resetAfterRestart`), so that a start has nothing to reset.
 */
export function stopServing(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  status: "crashed" | "removed",
): void {
  const process = brokerProcess(broker)
  draft.brokers[broker] = { ...newBroker(), status }
  draft.metadata[broker] = { controller: null, brokers: [], partitions: {} }
  for (const partition of kafka.partitions) {
    const replica = draft.replicas[replicaName(broker, partition)]
    if (replica)
      draft.replicas[replicaName(broker, partition)] = resetAfterRestart(
        kafka.behaviour,
        replica as Replica,
      ) as Draft<Replica>
  }
  dropFetches(kafka, draft.fetchChannels, broker)
  for (const client of kafka.clients) drop(draft.clientChannels, clientProcess(client), process)
}

/** The connections between a broker and the others close. */
export function dropFetches({ brokers }: Kafka, channels: Draft<DataPlane>["fetchChannels"], broker: BrokerId): void {
  for (const other of brokers) {
    drop(channels, brokerProcess(other), brokerProcess(broker))
    drop(channels, brokerProcess(broker), brokerProcess(other))
  }
}
