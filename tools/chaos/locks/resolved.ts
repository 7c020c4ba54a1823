import type { ChaosSetup } from "../options/resolved.ts"
import type { RealServers } from "../types.ts"
import type { LockTimeLimits } from "./judge/events.ts"
import type { LockApplication, LockFault, LockFaultKind, LockOptions, LockProperty } from "./types.ts"

/** The options with their defaults, and what the search has learnt. */
export interface LockSetup
  extends Omit<LockOptions, "env" | "restart" | "startTimeout" | "parallel" | "ready">,
    Pick<ChaosSetup, "env" | "restart" | "startTimeout" | "parallel" | "ready"> {
  readonly application: LockApplication
  readonly zookeeper: number
  readonly instances: number
  readonly leading: RegExp | undefined
  readonly elected: RegExp | undefined
  readonly revoked: RegExp | undefined
  readonly plan: readonly LockFault[] | undefined
  readonly properties: readonly LockProperty[]
  /** Set for a run on real servers. */
  readonly realServers?: RealServers | undefined
  /** The enabled fault types. */
  readonly kinds: readonly LockFaultKind[]
  /** The fault types that the user has named. */
  readonly requested: readonly LockFaultKind[]
  /** Unknown in the first run. */
  readonly limits?: LockTimeLimits
}
