import type { Server } from "../server.ts"
import { refuse } from "../usage.ts"
import type { ActiveFaults } from "./active.ts"

/** What a fault acts on. */
export interface Scene {
  readonly server: Server
  readonly driver: Server["driver"]
  readonly active: ActiveFaults
  /** Lets the cluster react, and closes the connections that a fault has cut. */
  settle(): void
}

/** The id of a broker or a controller, as a number or as a word of a command. */
export function idOf({ driver }: Scene, kind: "broker" | "controller", given: number | string): number {
  const ids = driver[`${kind}s`]
  return (
    ids.find((id) => `${id}` === `${given}`) ??
    refuse(`expected a ${kind} from ${ids[0]} to ${ids.at(-1)}, found ${given}`)
  )
}

/** The controller that a fault names, or else the active one. */
export const controllerOf = (scene: Scene, given: number | undefined): number =>
  idOf(scene, "controller", given ?? scene.driver.quorum.leader ?? refuse("no controller is active. Name one"))
