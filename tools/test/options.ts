// The options of `testServer`, with their defaults and limits.

import type { CommandCall } from "../strict/core/feature.ts"
import { defaultTimeoutSeconds } from "../wire/url.ts"

/** A divergence that was saved, to be run again. */
export interface SavedCase {
  readonly id: string
  readonly calls: readonly CommandCall[]
  /** API versions that its requests avoid, such as "JoinGroup v6". */
  readonly without?: readonly string[] | undefined
}

/** The progress of a running test. `together` is the second phase, with concurrent clients. */
export interface TestProgress {
  readonly phase: "runs" | "together" | "cleanup"
  readonly runs: number
  readonly requests: number
  readonly divergences: number
  /** The ids of these divergences. */
  readonly found: readonly string[]
  readonly seconds: number
}

/** The leader of the first partition of the second phase, or of a ZooKeeper ensemble. Only a broker has an `id`. */
export interface LeaderAddress {
  readonly id?: number
  readonly host: string
  readonly port: number
}

export interface FaultRound {
  /** Starts at 1. */
  readonly round: number
  /** Absent if no server reports a leader. */
  readonly leader?: LeaderAddress
}

/**
 * Restarts or pauses a server, and undoes that before it returns. The signal fires if it takes over 12 times the
 * `timeout`.
 */
export type ServerFaultInjector = (at: FaultRound, signal: AbortSignal) => Promise<void>

export interface TestOptions {
  /** The same seed generates the same runs. 1 by default. */
  readonly seed?: number | undefined
  /** The total number of runs (random request sequences), across all features. */
  readonly runs?: number | undefined
  /** Seconds after which no run begins. With `runs`, there is no such limit by default. */
  readonly budget?: number | undefined
  /** The names of the features to test. All by default. */
  readonly features?: readonly string[] | undefined
  /** The request timeout in seconds. It also limits how long a read may be stale. */
  readonly timeout?: number | undefined
  /** The number of parallel runs. Each has its own topics or nodes. */
  readonly parallel?: number | undefined
  /**
   * For TLS and SASL: the path of a `client.properties`, or its settings. Variables such as `KAFKA_SASL_PASSWORD` add
   * to them.
   */
  readonly clientProperties?: string | Readonly<Record<string, string>> | undefined
  /** Connect to the addresses that the brokers advertise too, and not only to those in the URL. */
  readonly allowAdvertised?: boolean | undefined
  /** Test a server even if it holds other people's topics or nodes. */
  readonly allowShared?: boolean | undefined
  /** The ids of divergences that are accepted. They are reported, and do not fail the test. */
  readonly known?: readonly string[] | undefined
  /** Run these cases in place of random ones. */
  readonly replay?: readonly SavedCase[] | undefined
  /** Injects a fault. It is called `faults` times in sequence, while the concurrent clients run. */
  readonly fault?: ServerFaultInjector | undefined
  /** How often `fault` runs. 3 by default. */
  readonly faults?: number | undefined
  /** Saves the history of the concurrent clients to this file, for `quorate judge`. */
  readonly record?: string | undefined
  /** Ends the test early. It still removes what it has created. */
  readonly shouldStop?: (() => boolean) | undefined
  readonly onProgress?: ((progress: TestProgress) => void) | undefined
}

export const defaults = {
  seed: 1,
  runs: 400,
  budget: 30,
  timeout: defaultTimeoutSeconds,
  parallel: 8,
  faults: 3,
} as const

/** The largest values that make sense. */
export const maxima = { timeout: 3600, parallel: 64 } as const

/** Every topic, group, transactional id and node of a test begins with this. */
export const ownPrefix = "quorate-test-"
