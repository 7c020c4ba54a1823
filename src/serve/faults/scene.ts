import type { Server } from "../server.ts"
import { refuse } from "../usage.ts"
import type { ActiveFaults } from "./active.ts"
import { idAmong } from "./target.ts"

/** What a fault acts on. */
export interface Scene {
  readonly server: Server
  readonly driver: Server["driver"]
  readonly active: ActiveFaults
  /** Lets the cluster react, and closes the connections that a fault has cut. */
  settle(): void
}

export const idOf = ({ driver }: Scene, kind: "broker" | "controller", given: number | string): number =>
  idAmong(driver[`${kind}s`], kind, given)

/** The controller that a fault names, or else the active one. */
export const controllerOf = (scene: Scene, given: number | undefined): number =>
  idOf(scene, "controller", given ?? scene.driver.quorum.leader ?? refuse("no controller is active. Name one"))
