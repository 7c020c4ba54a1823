import { brokerProcess } from "../../model/broker/names.ts"
import { controllerProcess } from "../../model/kraft/names.ts"
import { controllerName } from "../../model/kraft/quorum/voters.ts"
import { outsideClient } from "../../model/served/cluster.ts"
import { refuse } from "../usage.ts"
import { cutLink, type Damage } from "./active.ts"
import { controllerOf, idOf, type Scene } from "./scene.ts"
import type { LinkEnd } from "./types.ts"

/* Network partitions and paused replication. `Faults` describes each. */

export function cut(scene: Scene, broker: number, from: LinkEnd): Damage {
  const own = brokerProcess(broker)
  const other = peerProcess(scene, from)
  if (own === other) refuse("a broker cannot be partitioned from itself")
  return cutLink(scene, `partition-network ${broker} ${from}`, own, other)
}

function peerProcess(scene: Scene, peer: LinkEnd): Parameters<Scene["driver"]["setLink"]>[0] {
  if (peer === "controller") return controllerProcess
  if (peer === "clients") return outsideClient
  return brokerProcess(idOf(scene, "broker", peer))
}

export function isolateController(scene: Scene, controller?: number): readonly Damage[] {
  const own = controllerOf(scene, controller)
  const others = scene.driver.controllers.filter((one) => one !== own)
  if (others.length === 0) refuse("there is no other controller to be isolated from")
  return others.map((other) => cutLink(scene, `isolate-controller ${own}`, controllerName(own), controllerName(other)))
}

const holding =
  (command: string, role: "follower" | "leader") =>
  ({ driver }: Scene, broker: number): Damage => {
    driver.setHeld(role, broker, true)
    return {
      command: `${command} ${broker}`,
      kind: role,
      id: broker,
      repair: () => driver.setHeld(role, broker, false),
    }
  }

export const holdBack = holding("hold", "follower")
export const holdLeader = holding("hold-leader", "leader")

const isHold = ({ kind }: Damage): boolean => kind === "follower" || kind === "leader"

export function release({ active }: Scene, broker: number): undefined {
  if (!active.undo((one) => isHold(one) && one.id === broker)) refuse(`broker ${broker} is not held back`)
}

export function heal({ active }: Scene): undefined {
  active.undo((one) => isHold(one) || one.kind === "link")
}
