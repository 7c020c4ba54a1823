import { frozen } from "../../engine/data.ts"
import { findStep, take } from "../../engine/walk.ts"
import { invariant } from "../../errors.ts"
import { type BrokerId, brokerProcess, replicaName } from "../../model/broker/index.ts"
import { controllerProcess } from "../../model/kraft/names.ts"
import { serverProcess } from "../../model/zookeeper/state.ts"
import { withQuorum } from "../../survive/runs/controllers.ts"
import { withCuts } from "../../survive/runs/cuts.ts"
import { happen } from "../../survive/runs/happen.ts"
import type { Situation } from "../../survive/runs/trial.ts"
import type { ServerEvent } from "../tape/tape.ts"
import type { Scene } from "./scenes.ts"
import type { Twin } from "./twin.ts"

/** The model right after the event of a server. Undefined if that cannot happen to the server. */
export function afterServerEvent(
  twin: Twin,
  before: Situation,
  event: ServerEvent,
  scene: Scene,
): Situation | undefined {
  const situation = withPauses(twin, before, scene)
  if (event.role === "quorum" && twin.mode === "kraft")
    return withQuorum(twin, situation, scene.isFailover ? "failover" : "none")
  if (event.is === "pause" || event.is === "resume") return situation
  if (event.role === "quorum") return happen(twin, situation, ofZooKeeper[event.is], { server: event.id })
  const broker = event.id
  if (event.is === "start-empty") return startedEmpty(twin, situation, broker)
  if (event.is === "start") return happen(twin, situation, "RestartBroker", { broker })
  // A broker that has not finished its start has nothing to hand over.
  const stopping = event.is === "stop" ? happen(twin, situation, "ShutDownBroker", { broker }) : undefined
  return stopping ?? happen(twin, situation, "CrashBroker", { broker })
}

const ofZooKeeper = {
  kill: "CrashServer",
  stop: "CrashServer",
  start: "RestartServer",
  "start-empty": "RestartServerWithoutDisk",
} as const

/** A paused process reaches nobody, and its messages wait. So does the KRaft controller while it has no majority. */
function withPauses({ atRest, mode }: Twin, situation: Situation, { paused, hasQuorum }: Scene): Situation {
  const { links, budgets } = atRest.state
  const ofQuorum = mode === "zookeeper" ? paused.quorum.map(serverProcess) : hasQuorum ? [] : [controllerProcess]
  const silent = [...paused.broker.map(brokerProcess), ...ofQuorum]
  const state = frozen({ ...situation.state, links, budgets })
  const healed = { ...situation, state, hasQuorum: hasQuorum || mode === "zookeeper" }
  return withCuts(healed, (process) => silent.includes(process))
}

/** The model lets only a broker with records lose its disk. */
const startedEmpty = (twin: Twin, situation: Situation, broker: BrokerId): Situation | undefined =>
  situation.state.brokers[broker]?.status === "crashed"
    ? forOtherTopics(twin, situation, "RestartBrokerWithoutDisk", broker)
    : undefined

/**
 * A broker writes one file with the high watermarks of all replicas in use. So the replicas of other topics make it forget the
 * high watermark of a log that it no longer uses.
 */
export function withCheckpoints(twin: Twin, situation: Situation, { hosts }: Scene): Situation {
  const { checkpoints, replicas } = situation.state
  const hasUnused = (broker: BrokerId): boolean =>
    Object.keys(checkpoints[broker] ?? {}).some((partition) => !replicas[replicaName(broker, partition)]?.inUse)
  return hosts
    .filter(hasUnused)
    .reduce((now, id) => forOtherTopics(twin, now, "CheckpointHighWatermarks", id), situation)
}

/** Takes a step whose guard would hold if the model had the other topics of the tape. */
function forOtherTopics({ model }: Twin, situation: Situation, action: string, broker: BrokerId): Situation {
  const step = findStep(model, situation.state, { action, choice: { broker } })
  invariant(step, `no step ${action} of broker ${broker}`)
  return { ...situation, state: take(situation.state, step) }
}
