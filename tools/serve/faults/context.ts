import type { ClusterServer } from "../server.ts"
import { refuse } from "../usage.ts"
import type { ActiveFaults } from "./active.ts"
import { requireId } from "./target.ts"

/** What a fault acts on. */
export interface ClusterFaultContext {
  readonly server: ClusterServer
  readonly driver: ClusterServer["driver"]
  readonly active: ActiveFaults
  /** Lets the cluster react, and closes the connections that a fault has cut. */
  settle(): void
}

export const requireNodeId = (
  { driver }: ClusterFaultContext,
  kind: "broker" | "controller",
  given: number | string,
): number => requireId(driver[`${kind}s`], kind, given)

/** The controller that a fault names, or else the active one. */
export const resolveController = (context: ClusterFaultContext, given: number | undefined): number =>
  requireNodeId(
    context,
    "controller",
    given ?? context.driver.quorum.leader ?? refuse("no controller is active. Name one"),
  )
