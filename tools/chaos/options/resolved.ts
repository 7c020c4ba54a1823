import type { Application, ApplicationProperty, FaultKind, FaultPlan, RealServers } from "../types.ts"
import type { ChaosOptions } from "./types.ts"

/** The options with their defaults. */
export interface ChaosSetup extends Omit<ChaosOptions, "cluster" | "proxy"> {
  /** Each word of a command must pass through `fillPlaceholders`. */
  readonly application: Application
  readonly plan: FaultPlan | undefined
  readonly input: readonly string[]
  readonly output: readonly string[]
  readonly deadLetter: readonly string[]
  readonly ignore: readonly string[]
  readonly restart: NonNullable<ChaosOptions["restart"]>
  readonly env: Readonly<Record<string, string>>
  readonly ready: RegExp | undefined
  readonly deliveryTimeout: number
  readonly processed: RegExp | undefined
  readonly proxy: readonly { readonly listenPort: number | undefined; readonly host: string; readonly port: number }[]
  /** The enabled properties. Calibration adds those for which it finds evidence. */
  readonly properties: readonly ApplicationProperty[]
  /** Set for a run on real servers. */
  readonly realServers?: RealServers | undefined
  /** The enabled fault types. */
  readonly kinds: readonly FaultKind[]
  /** The fault types that the user has named. */
  readonly requested: readonly FaultKind[]
  /** The fault types that must cause no duplicates, whether they are enabled or not. */
  readonly cleanKinds: readonly FaultKind[]
  /** The options that the user has set. Calibration does not change them. */
  readonly givenOptions: readonly string[]
  readonly slow: number
  readonly outage: number
  readonly timeout: number
  readonly startTimeout: number
  readonly parallel: number | undefined
}
