import { fireTimers } from "../timers.ts"
import { refuse } from "../usage.ts"
import type { ActiveFault } from "./active.ts"
import { type ClusterFaultContext, resolveController } from "./context.ts"

/* Faults of the processes of brokers and controllers. `Faults` describes each. */

function halt(
  context: ClusterFaultContext,
  command: string,
  action: "CrashBroker" | "ShutDownBroker",
  broker: number,
): ActiveFault {
  if (!context.driver.tryEvent(action, { broker })) refuse(`broker ${broker} is already down`)
  context.settle()
  return { command: `${command} ${broker}`, kind: "broker", id: broker, repair: () => start(context, broker) }
}

/** Whether a controller shares its process with a broker. It then has the same id as that broker. */
const isCombined = ({ server }: ClusterFaultContext, voter: number): boolean => voter <= server.plan.combinedNodes

function start(context: ClusterFaultContext, broker: number): void {
  if (!context.driver.tryEvent("RestartBroker", { broker })) refuse(`broker ${broker} is still stopping`)
}

export const crash = (context: ClusterFaultContext, broker: number): ActiveFault =>
  halt(context, "crash", "CrashBroker", broker)

export function shutDown(context: ClusterFaultContext, broker: number): ActiveFault {
  const { server, driver } = context
  driver.checkpoint(broker)
  // A broker that is still starting cannot do a controlled shutdown, so it is killed.
  const fault = halt(context, "stop", driver.isServing(broker) ? "ShutDownBroker" : "CrashBroker", broker)
  // A controlled shutdown waits until each other broker has learnt of it, or is fenced. So if the broker is still up,
  // the sessions of unreachable brokers expire now.
  if (driver.isUp(broker) && fireTimers(server, ({ kind }) => kind === "broker") > 0) context.settle()
  return fault
}

export function restart(context: ClusterFaultContext, broker: number): undefined {
  if (context.driver.isUp(broker)) shutDown(context, broker)
  start(context, broker)
  context.active.forget("broker", broker)
}

export function loseDisk(context: ClusterFaultContext, broker: number): undefined {
  const { server, driver, active } = context
  if (driver.isUp(broker)) crash(context, broker)
  server.store.noteGarbage()
  // A broker without records has nothing to lose.
  if (!driver.tryEvent("RestartBrokerWithoutDisk", { broker })) start(context, broker)
  active.forget("broker", broker)
}

export function crashController(context: ClusterFaultContext, controller?: number): ActiveFault {
  const { driver } = context
  const voter = resolveController(context, controller)
  if (isCombined(context, voter)) return { ...crash(context, voter), command: `crash-controller ${voter}` }
  if (!driver.tryEvent("CrashController", { voter })) refuse(`controller ${voter} is already down`)
  const repair = (): boolean => driver.tryEvent("RestartController", { voter })
  return { command: `crash-controller ${voter}`, kind: "controller", id: voter, repair }
}

export function restartController(context: ClusterFaultContext, controller: number): undefined {
  const voter = resolveController(context, controller)
  if (context.driver.tryEvent("CrashController", { voter })) context.settle()
  context.driver.tryEvent("RestartController", { voter })
  context.active.forget(isCombined(context, voter) ? "broker" : "controller", voter)
}
