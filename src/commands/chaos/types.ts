import type { ClusterOptions, StoredRecord } from "../../serve/index.ts"
import type { applicationProperties, faultKinds } from "./catalogue.ts"

/** A fault type, as results and saved files name it. `quorate help chaos` describes each. */
export type FaultKind = keyof typeof faultKinds
/** A fault type in options. Results have `lose-answer` for `lose-response`, and `delay-answer` for `delay-response`. */
export type FaultName = FaultKind | "lose-response" | "delay-response"
/** A property that can be checked on an application, such as `at-least-once`. */
export type ApplicationProperty = keyof typeof applicationProperties
/** @deprecated Use `ApplicationProperty`. */
export type ApplicationPromise = ApplicationProperty

/** A fault, and when to inject it. */
export interface PlannedFault<Name extends FaultName = FaultKind> {
  readonly kind: Name
  /** The trigger: an API name such as `OffsetCommit`, or `record` for a record that the application has finished. */
  readonly at: string
  /** Which occurrence of `at` triggers the fault, counted from the previous fault. 1 is the next one. */
  readonly count: number
}

/** The faults of one run, in order. */
export type FaultPlan<Name extends FaultName = FaultKind> = readonly PlannedFault<Name>[]

/** The argument of the function that starts an application instance. The id of a record is its key, unless keys repeat. */
export interface ApplicationContext {
  readonly brokers: string[]
  readonly bootstrapServers: string
  /** Await this where you would process the record, for example call a database. A fault makes it slow, or reject. */
  work(id: string): Promise<void>
  /** Call this before you pass the record to the producer. */
  sent(id: string): void
  /** Call this after the producer's success callback. */
  acknowledged(id: string): void
  /** Call this when the producer has given up on a record. */
  failed(id: string): void
  /** Call this when an input is processed without an output record, before you commit its offset. */
  processed(id: string): void
  /** Ends this instance as an uncaught error would end a process. Quorate then starts a new instance. */
  crash(error?: unknown): void
}

/**
 * The application under test: a command such as `["node", "app.js"]`, or a function that starts one instance.
 * The function returns a function that stops the instance. A producer may instead return nothing when its work is done.
 */
export type Application = readonly string[] | ((context: ApplicationContext) => unknown)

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

export interface ApplicationFailure {
  /** The violated property. */
  readonly promise: ApplicationProperty
  /** What went wrong, such as "order-4 is missing from invoices". */
  readonly says: string
  /** The timeline of the faults and the affected record. */
  readonly story: readonly string[]
  /** The usual fix, if the pattern is a known one. */
  readonly cure?: string
  /** The last lines that the application printed. */
  readonly output: readonly string[]
}

/** The result of `runFaultPlan`. */
export interface FaultRun {
  readonly verdict: "passed" | "violated" | "undecided"
  readonly failure?: ApplicationFailure
  /** Why it is undecided. */
  readonly reason?: string
  /** The faults that were injected. A fault that is not possible at its trigger is skipped. */
  readonly fired: FaultPlan
  /** For each enabled property, on how many records or runs it was checked. */
  readonly checks: Readonly<Partial<Record<ApplicationProperty, number>>>
}

/** The result of `testApplication`. */
export interface ChaosReport extends Pick<FaultRun, "verdict" | "checks"> {
  readonly failure?: ApplicationFailure & {
    readonly plan: FaultPlan
    /** The number of faults before shrinking. */
    readonly shrunkFrom: number
    readonly reruns: number
    /** How many of the `reruns` reproduced the failure. */
    readonly repeats: number
    /** The seconds until a run first showed it. */
    readonly foundAfter: number
  }
  /** Reasons why the result may be inconclusive. */
  readonly doubts: readonly string[]
  /** How often each enabled fault type was injected. */
  readonly fired: Readonly<Partial<Record<FaultKind, number>>>
  readonly runs: number
  readonly seed: number
  readonly seconds: number
}
