import { suggestion } from "../../support/nearest.ts"
import { refuse } from "../usage.ts"
import type { Damage } from "./active.ts"
import { electUnclean, moveCoordinator, moveLeader } from "./leaders.ts"
import { cut, heal, holdBack, holdLeader, isolateController, release } from "./network.ts"
import { crash, crashController, loseDisk, restart, restartController, shutDown } from "./processes.ts"
import { idOf, type Scene } from "./scene.ts"
import { expireBroker, expireMember, expireTransaction } from "./timeouts.ts"
import type { Faults, Undo } from "./types.ts"

/** The words of `usage` stand for the arguments of `cause`. A fault that lasts returns its damage, which has its undo. */
type Row<Name extends keyof Faults> = readonly [
  usage: string,
  about: string,
  cause: (scene: Scene, ...args: Parameters<Faults[Name]>) => Damage | readonly Damage[] | undefined,
]

/** All faults of a cluster. The library's methods, the commands, their help and `chaos` are built on these rows. */
export const faultTable: { readonly [Name in keyof Faults]: Row<Name> } = {
  crash: ["crash BROKER", "kill the broker's process", crash],
  shutDown: ["stop BROKER", "stop the broker with a controlled shutdown", shutDown],
  restart: ["restart BROKER", "restart the broker", restart],
  loseDisk: ["lose-disk BROKER", "restart the broker with an empty disk", loseDisk],
  crashController: ["crash-controller [CONTROLLER]", "kill a controller (default: the active one)", crashController],
  restartController: ["restart-controller CONTROLLER", "restart the controller", restartController],
  isolateController: [
    "isolate-controller [CONTROLLER]",
    "disconnect a controller from the other controllers",
    isolateController,
  ],
  holdBack: ["hold BROKER", "pause replication to the broker", holdBack],
  holdLeader: ["hold-leader BROKER", "pause replication from the broker", holdLeader],
  release: ["release BROKER", "resume replication to and from the broker", release],
  moveLeader: [
    "move PARTITION [BROKER]",
    "make another ISR member the leader and first replica: move orders-0",
    moveLeader,
  ],
  moveCoordinator: ["move COORDINATOR [BROKER]", 'move the coordinator of "groups" or "transactions"', moveCoordinator],
  electUnclean: ["elect-unclean PARTITION", "elect a replica outside the ISR for a leaderless partition", electUnclean],
  cut: [
    "partition-network BROKER PEER",
    'disconnect the broker from a broker, "controller" or "clients" (alias: cut)',
    cut,
  ],
  heal: ["heal", "end all network partitions, and resume all replication", heal],
  expireBroker: ["expire-broker BROKER", "expire the broker's session with the controller", expireBroker],
  expireMember: ["expire-member GROUP [MEMBER]", "expire the session of one group member, or of all", expireMember],
  expireTransaction: [
    "expire-transaction ID",
    "abort the open transaction of this transactional id, as on a timeout",
    expireTransaction,
  ],
}

export const faultNames = Object.keys(faultTable) as readonly (keyof Faults)[]

/** Causes a fault, lets the cluster settle, and returns the undo. */
export function inject(scene: Scene, name: keyof Faults, [first, ...rest]: readonly unknown[]): Undo {
  if (!faultNames.includes(name)) refuse(`expected a fault, found ${name}${suggestion(`${name}`, faultNames)}`)
  const [usage, , cause] = faultTable[name] as Row<keyof Faults>
  const args = [usage.split(" ")[1] === "BROKER" ? idOf(scene, "broker", `${first}`) : first, ...rest]
  try {
    const damage = cause(scene, ...(args as Parameters<Faults[keyof Faults]>))
    return scene.active.add([damage ?? []].flat())
  } finally {
    scene.settle()
  }
}

/** One method for each row. They return nothing, because a test runner may call a function that a hook returns. */
export const faultMethods = (scene: Scene): Faults =>
  Object.fromEntries(
    faultNames.map((name) => [name, (...args: unknown[]) => void inject(scene, name, args)]),
  ) as Record<keyof Faults, () => undefined>
