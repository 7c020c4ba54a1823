import type { ClusterOptions, StoredRecord } from "../../../serve/index.ts"
import type { ApplicationProperty, FaultName, FaultPlan } from "../types.ts"

/** A record for Quorate to produce to the input topic. */
export interface InputRecord {
  readonly key: string
  readonly value: string | null
  /** Needed if keys repeat. It must be a word in the value of the output. */
  readonly id?: string | undefined
  readonly headers?: Readonly<Record<string, string>> | undefined
}

/** Options for testing an application. Times are in seconds. */
export interface ChaosOptions extends Pick<ClusterOptions, "brokers" | "port" | "topics" | "kafka" | "set"> {
  /** The topic that Quorate writes, and the application reads. */
  readonly input?: string | undefined
  /** The topics that the application writes. */
  readonly output?: string | readonly string[] | undefined
  /** Your own input records. Default: generated records with keys such as `order-4`. */
  readonly records?: readonly InputRecord[] | undefined
  /** Returns the id of the input that an output record belongs to. Default: its key, or else a word of its value. */
  readonly match?: ((output: StoredRecord) => string) | undefined
  /** Properties to check in addition to the default ones. */
  readonly properties?: readonly ApplicationProperty[] | undefined
  /** @deprecated Use `properties`. If both are set, both lists are checked. */
  readonly promises?: readonly ApplicationProperty[] | undefined
  /** The fault types to inject. `default` means all except `poison`, `isolate-broker` and `unclean-election`. */
  readonly faults?: readonly (FaultName | "default")[] | undefined
  /** Runs only this plan, such as `failure.plan` of an earlier report. */
  readonly plan?: FaultPlan<FaultName> | undefined
  /** The number of runs. Default: 40, or with `budget` as many as fit. */
  readonly runs?: number | undefined
  /** No run begins after this time. */
  readonly budget?: number | undefined
  /** The same seed generates the same fault plans. Default: 1. */
  readonly seed?: number | undefined
  /** The number of concurrent runs. Default: 8, or 1 with `port`. */
  readonly parallel?: number | undefined
  /** How long a slow record takes. Default: 3. */
  readonly slow?: number | undefined
  /** How long an outage lasts. Default: 3. */
  readonly outage?: number | undefined
  /** How long to wait for progress after the last fault. Default: 30. */
  readonly timeout?: number | undefined
  /** @deprecated Use `timeout`, which takes precedence. */
  readonly patience?: number | undefined
  readonly onProgress?: ((line: string) => void) | undefined
  /** Polled during the test. Return true to stop early. */
  readonly shouldStop?: (() => boolean) | undefined
}
