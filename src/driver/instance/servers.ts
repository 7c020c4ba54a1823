// Applies a server event of a recording, such as a kill, a pause or a network partition, to the model of one topic.

import { deepFreeze } from "../../engine/data.ts"
import { findStep, take } from "../../engine/walk.ts"
import { type BrokerId, brokerProcess, replicaName } from "../../model/broker/index.ts"
import { controllerProcess } from "../../model/kraft/names.ts"
import { serverProcess } from "../../model/zookeeper/state.ts"
import { invariant } from "../../support/errors.ts"
import { applyEvent, withCuts, withQuorum } from "../apply.ts"
import type { DriverState } from "../driver.ts"
import type { ActiveCut } from "./cuts.ts"
import type { TopicModel } from "./instance.ts"
import type { ServerEvent } from "./recording.ts"
import type { RecordedRoundContext } from "./round-contexts.ts"

type ServerConditions = Pick<RecordedRoundContext, "cut" | "paused" | "hasQuorum" | "isFailover">

/** The model right after the event of a server. Undefined if that cannot happen to the server. */
export function applyServerEvent(
  instance: TopicModel,
  before: DriverState,
  event: ServerEvent,
  context: ServerConditions,
): DriverState | undefined {
  const driverState = withPartition(withPauses(instance, before, context), context.cut)
  if (event.role === "quorum" && instance.mode === "kraft")
    return withQuorum(instance, driverState, context.isFailover ? "failover" : "none")
  if (event.is === "pause" || event.is === "resume" || event.is === "cut" || event.is === "heal") return driverState
  if (event.role === "quorum") return applyEvent(instance, driverState, ofZooKeeper[event.is], { server: event.id })
  const broker = event.id
  if (event.is === "start-empty") return startEmpty(instance, driverState, broker)
  if (event.is === "start") return applyEvent(instance, driverState, "RestartBroker", { broker })
  // A broker that has not finished its start has nothing to hand over. It cannot take `ShutDownBroker`, so its stop is a crash.
  const stopping = event.is === "stop" ? applyEvent(instance, driverState, "ShutDownBroker", { broker }) : undefined
  return stopping ?? applyEvent(instance, driverState, "CrashBroker", { broker })
}

const ofZooKeeper = {
  kill: "CrashServer",
  stop: "CrashServer",
  start: "RestartServer",
  "start-empty": "RestartServerWithoutDisk",
} as const

/** Cuts the links of a network partition. The KRaft controllers are one process, so they have no links among them. */
export function withPartition(driverState: DriverState, cut: ActiveCut): DriverState {
  if (cut === undefined) return driverState
  const own = cut.role === "broker" ? brokerProcess(cut.id) : serverProcess(cut.id)
  return withCuts(driverState, (one, other) => {
    if (one !== own || other === own || other.startsWith("client")) return false
    return cut.from === "all" || cut.from === (other.startsWith("broker") ? "brokers" : "quorum")
  })
}

/**
 * Restores all links and budgets to those of the initial state (`atRest`), and then cuts off each paused process, whose
 * messages wait. The KRaft controller is cut off too while it has no majority.
 */
function withPauses(
  { atRest, mode }: TopicModel,
  driverState: DriverState,
  { paused, hasQuorum }: ServerConditions,
): DriverState {
  const { links, budgets } = atRest.state
  const silent: string[] = paused.broker.map(brokerProcess)
  if (mode === "zookeeper") silent.push(...paused.quorum.map(serverProcess))
  else if (!hasQuorum) silent.push(controllerProcess)
  const state = deepFreeze({ ...driverState.state, links, budgets })
  const healed = { ...driverState, state, hasQuorum: hasQuorum || mode === "zookeeper" }
  return withCuts(healed, (process) => silent.includes(process))
}

/** The model lets only a broker with records lose its disk. The real broker may have records of other topics, so the step is forced. */
const startEmpty = (instance: TopicModel, driverState: DriverState, broker: BrokerId): DriverState | undefined =>
  driverState.state.brokers[broker]?.status === "crashed"
    ? forceStep(instance, driverState, "RestartBrokerWithoutDisk", broker)
    : undefined

/**
 * Lets brokers write their checkpoint of high watermarks. A broker writes one file for all replicas in use. So if it `hosts` a
 * replica of any topic, it forgets the high watermark of a log of this topic that it no longer uses.
 */
export function withCheckpoints(
  instance: TopicModel,
  driverState: DriverState,
  { hosts }: RecordedRoundContext,
): DriverState {
  const { checkpoints, replicas } = driverState.state
  const hasUnused = (broker: BrokerId): boolean =>
    Object.keys(checkpoints[broker] ?? {}).some((partition) => !replicas[replicaName(broker, partition)]?.inUse)
  return hosts
    .filter(hasUnused)
    .reduce((now, id) => forceStep(instance, now, "CheckpointHighWatermarks", id), driverState)
}

/** Takes a step whose guard would hold if the model had the other topics of the recording. */
function forceStep({ model }: TopicModel, driverState: DriverState, action: string, broker: BrokerId): DriverState {
  const step = findStep(model, driverState.state, { action, choice: { broker } })
  invariant(step, `no step ${action} of broker ${broker}`)
  return { ...driverState, state: take(driverState.state, step) }
}
