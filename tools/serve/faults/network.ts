import { brokerProcess } from "../../../src/model/broker/names.ts"
import { controllerProcess } from "../../../src/model/kraft/names.ts"
import { controllerName } from "../../../src/model/kraft/quorum/voters.ts"
import { outsideClient } from "../model/cluster.ts"
import { refuse } from "../usage.ts"
import { type ActiveFault, cutLink } from "./active.ts"
import { type ClusterFaultContext, requireNodeId, resolveController } from "./context.ts"
import type { LinkEnd } from "./types.ts"

/* Network partitions and paused replication. `Faults` describes each. */

export function cut(context: ClusterFaultContext, broker: number, from: LinkEnd): ActiveFault {
  const own = brokerProcess(broker)
  const other = peerProcess(context, from)
  if (own === other) refuse("a broker cannot be partitioned from itself")
  return cutLink(context, `partition-network ${broker} ${from}`, own, other)
}

function peerProcess(
  context: ClusterFaultContext,
  peer: LinkEnd,
): Parameters<ClusterFaultContext["driver"]["setLink"]>[0] {
  if (peer === "controller") return controllerProcess
  if (peer === "clients") return outsideClient
  return brokerProcess(requireNodeId(context, "broker", peer))
}

export function isolateController(context: ClusterFaultContext, controller?: number): readonly ActiveFault[] {
  const own = resolveController(context, controller)
  const others = context.driver.controllers.filter((one) => one !== own)
  if (others.length === 0) refuse("there is no other controller to be isolated from")
  return others.map((other) =>
    cutLink(context, `isolate-controller ${own}`, controllerName(own), controllerName(other)),
  )
}

const defineHold =
  (command: string, role: "follower" | "leader") =>
  ({ driver }: ClusterFaultContext, broker: number): ActiveFault => {
    driver.setHeld(role, broker, true)
    return {
      command: `${command} ${broker}`,
      kind: role,
      id: broker,
      repair: () => driver.setHeld(role, broker, false),
    }
  }

export const holdBack = defineHold("hold", "follower")
export const holdLeader = defineHold("hold-leader", "leader")

const isHold = ({ kind }: ActiveFault): boolean => kind === "follower" || kind === "leader"

export function release({ active }: ClusterFaultContext, broker: number): undefined {
  if (!active.undo((one) => isHold(one) && one.id === broker)) refuse(`broker ${broker} is not held back`)
}

export function heal({ active }: ClusterFaultContext): undefined {
  active.undo((one) => isHold(one) || one.kind === "link")
}
