import { fireTimers } from "../timers.ts"
import { refuse } from "../usage.ts"
import type { Damage } from "./active.ts"
import { controllerOf, type Scene } from "./scene.ts"

/* Faults of the processes of brokers and controllers. `Faults` describes each. */

function halt(scene: Scene, command: string, action: "CrashBroker" | "ShutDownBroker", broker: number): Damage {
  if (!scene.driver.tryEvent(action, { broker })) refuse(`broker ${broker} is already down`)
  scene.settle()
  return { command: `${command} ${broker}`, kind: "broker", id: broker, repair: () => start(scene, broker) }
}

function start({ driver }: Scene, broker: number): void {
  if (!driver.tryEvent("RestartBroker", { broker })) refuse(`broker ${broker} is still stopping`)
}

export const crash = (scene: Scene, broker: number): Damage => halt(scene, "crash", "CrashBroker", broker)

export function shutDown(scene: Scene, broker: number): Damage {
  const { server, driver } = scene
  driver.checkpoint(broker)
  const damage = halt(scene, "stop", driver.isServing(broker) ? "ShutDownBroker" : "CrashBroker", broker)
  // It waits until all others know, or are fenced.
  if (driver.isUp(broker) && fireTimers(server, ({ kind }) => kind === "broker") > 0) scene.settle()
  return damage
}

export function restart(scene: Scene, broker: number): undefined {
  if (scene.driver.isUp(broker)) shutDown(scene, broker)
  start(scene, broker)
  scene.active.forget("broker", broker)
}

export function loseDisk(scene: Scene, broker: number): undefined {
  const { server, driver, active } = scene
  if (driver.isUp(broker)) crash(scene, broker)
  server.store.noteGarbage()
  // A broker without records has nothing to lose.
  if (!driver.tryEvent("RestartBrokerWithoutDisk", { broker })) start(scene, broker)
  active.forget("broker", broker)
}

export function crashController(scene: Scene, controller?: number): Damage {
  const { driver } = scene
  const voter = controllerOf(scene, controller)
  if (!driver.tryEvent("CrashController", { voter })) refuse(`controller ${voter} is already down`)
  const repair = (): boolean => driver.tryEvent("RestartController", { voter })
  return { command: `crash-controller ${voter}`, kind: "controller", id: voter, repair }
}

export function restartController(scene: Scene, controller: number): undefined {
  const voter = controllerOf(scene, controller)
  if (scene.driver.tryEvent("CrashController", { voter })) scene.settle()
  scene.driver.tryEvent("RestartController", { voter })
  scene.active.forget("controller", voter)
}
