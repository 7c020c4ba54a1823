/**
 * The life of a broker with KRaft: it registers, reads the metadata log, is unfenced, and may shut down. A heartbeat
 * and its response are one step. `decideHeartbeat` computes what the next heartbeat would do, so that the action is
 * possible only when it changes something.
 */
import { type Action, action, type Visible } from "../../../engine/model.ts"
import { recordFailure } from "../../broker/fault-history.ts"
import type { BrokerId } from "../../broker/index.ts"
import { isServing, isUp } from "../../broker/liveness.ts"
import { stopBroker } from "../brokers/processes.ts"
import { reachesController } from "../brokers/reaches-controller.ts"
import { beginControlledShutdown, fenceBroker, unfenceBroker } from "../controller/brokers.ts"
import { failsToUnfence } from "../controller/lock-outs.ts"
import type { Kraft } from "../kraft.ts"
import { append, newestVersion } from "../metadata-log.ts"
import { staysWithoutMajority } from "../quorum/processes.ts"
import type { KraftCluster } from "../state.ts"
import { readMetadataAction } from "./metadata.ts"
import { registrationActions } from "./registration.ts"

interface Choice {
  readonly broker: BrokerId
}

/** How brokers register, follow the metadata log, and send heartbeats. */
export function brokerActions(kraft: Kraft): Action<KraftCluster>[] {
  const { kafka, rules } = kraft
  const choices: Choice[] = kafka.brokers.map((broker) => ({ broker }))

  const heartbeat = action<KraftCluster, Choice>("SendHeartbeat", {
    kind: "protocol",
    cites: ["kraft.unfencing", "kraft.unfencing-report", "kraft.controlled-shutdown", "kraft.sessions"],
    choices,
    guard: (state, { broker }) => hasEffect(decideHeartbeat(kraft, state, broker)),
    effect(draft, { broker }) {
      const { metadata, offset } = newestVersion(draft)
      const { controller } = draft
      const follower = draft.followers[broker]
      const outcome = decideHeartbeat(kraft, draft, broker)
      if (outcome !== "mustReadOn") delete follower?.mustRead
      if (!controller.sessions.includes(broker)) controller.sessions.push(broker)
      if (outcome === "unfences") append(draft, unfenceBroker(rules, metadata, broker))
      if (outcome === "beginsToStop")
        controller.stopping[broker] = append(draft, beginControlledShutdown(rules, metadata, broker))
      if (outcome === "waitsLonger") controller.stopping[broker] = offset
      if (outcome === "mustReadOn" && follower) follower.mustRead = draft.metadataLog.committed
      if (outcome !== "stops") return
      if (metadata.brokers[broker]?.isFenced === false) append(draft, fenceBroker(rules, metadata, broker))
      controller.sessions = controller.sessions.filter((other) => other !== broker)
      delete controller.stopping[broker]
      stopBroker(kafka, draft, broker, "crashed", "cleanly")
    },
  })

  // With KRaft it matters only that `shutdown` is not null. Its fields `attempts` and `asked` are for the ZooKeeper mode.
  const shutDownBroker = action<KraftCluster, Choice>("ShutDownBroker", {
    kind: "workload",
    spends: "controlledShutdowns",
    cites: ["kraft.controlled-shutdown"],
    choices,
    guard: (state, { broker }) => isServing(state, broker) && state.brokers[broker]?.shutdown === null,
    effect(draft, { broker }) {
      const process = draft.brokers[broker]
      if (process) process.shutdown = { attempts: 0, asked: null }
      recordFailure(kafka, draft, broker, "other")
    },
  })

  /** A broker gives up waiting for the controller after a time, and stops in a controlled shutdown all the same. */
  const stopWithoutController = action<KraftCluster, Choice>("StopWithoutController", {
    kind: "protocol",
    cites: ["kraft.controlled-shutdown"],
    choices,
    guard(state, { broker }) {
      if (!isUp(state, broker) || state.brokers[broker]?.shutdown == null) return false
      return !reachesController(kraft, state, broker) || staysWithoutMajority(kraft, state)
    },
    effect: (draft, { broker }) => stopBroker(kafka, draft, broker, "crashed", "cleanly"),
  })

  return [...registrationActions(kraft), readMetadataAction(kraft), heartbeat, shutDownBroker, stopWithoutController]
}

/**
 * What a heartbeat does, besides giving the broker a session:
 * - `renewsSession`: nothing else.
 * - `unfences`: the broker has read its own registration, and is unfenced.
 * - `mustReadOn`: in old releases, it stays fenced until it has read the committed offset, which `mustRead` stores.
 * - `beginsToStop`: its leaderships move. `controller.stopping` stores the offset that the other brokers must read.
 * - `waitsLonger`: in old releases, that offset moves to the end of the log.
 * - `stops`: the controlled shutdown is complete, so the broker is fenced and its process ends.
 * - `throws`: the controller hits a known bug, and nothing changes.
 */
type HeartbeatOutcome =
  "renewsSession" | "unfences" | "mustReadOn" | "beginsToStop" | "waitsLonger" | "stops" | "throws"

const hasEffect = (outcome: HeartbeatOutcome | null): boolean => outcome !== null && outcome !== "throws"

/** What the next heartbeat of a broker leads to. Null if it changes nothing, or cannot be sent. */
export function decideHeartbeat(kraft: Kraft, state: Visible<KraftCluster>, broker: BrokerId): HeartbeatOutcome | null {
  const process = state.brokers[broker]
  const { metadata } = newestVersion(state)
  const registration = metadata.brokers[broker]
  if (process?.status !== "up" || process.brokerEpoch === null || !reachesController(kraft, state, broker)) return null
  if (registration?.epoch !== process.brokerEpoch) return null
  const { position = null, mustRead } = state.followers[broker] ?? {}
  if (process.shutdown !== null) {
    if (registration.isFenced || mayStop(state, broker)) return "stops"
    if (state.controller.stopping[broker] === undefined) return "beginsToStop"
    if (movesShutdownOffset(kraft) && state.controller.stopping[broker] < newestVersion(state).offset)
      return "waitsLonger"
  } else if (registration.isFenced && (position ?? -1) >= (registration.amendedAt ?? registration.epoch)) {
    if (failsToUnfence(kraft.rules, metadata, broker)) return "throws"
    const { committed } = state.metadataLog
    if (!unfencesAtLogEnd(kraft) || position === committed) return "unfences"
    if (mustRead !== committed) return "mustReadOn"
  }
  return state.controller.sessions.includes(broker) ? null : "renewsSession"
}

/**
 * Whether all that a stopping broker led has other leaders, and every broker that stays knows them. A broker that leads nothing
 * when it first asks may stop at once (BrokerHeartbeatManager.calculateNextBrokerState). If the controller has forgotten that
 * another broker shuts down, it waits for that broker's next heartbeat.
 */
function mayStop(state: Visible<KraftCluster>, broker: BrokerId): boolean {
  const { partitions, brokers } = newestVersion(state).metadata
  if (Object.values(partitions).some(({ leader }) => leader === broker)) return false
  const { stopping } = state.controller
  const offset = stopping[broker]
  if (offset === undefined) return true
  return Object.keys(brokers)
    .map(Number)
    .filter((other) => stopping[other] === undefined && brokers[other]?.isFenced === false)
    .every((other) => !brokers[other]?.isStopping && (state.followers[other]?.position ?? -1) >= offset)
}

/** Before 3.3.2 (KAFKA-14292), the other brokers had to read everything up to the last heartbeat of one that stopped. */
const movesShutdownOffset = ({ rules }: Kraft): boolean => rules.shutdownOffset === "moved"

/** Before 3.3 (KAFKA-13959), a broker stayed fenced until it had read the whole log, which may keep growing. */
const unfencesAtLogEnd = ({ rules }: Kraft): boolean => rules.unfencing === "atLogEnd"
