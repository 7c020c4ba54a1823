/* The journal events that runs on Kafka and on ZooKeeper have in common. */

/** The events that every run has. */
export interface LifecycleEventData {
  start: { instance: string }
  /** The instance has sent its first request, or has opened its HTTP port. */
  up: { instance: string }
  /** The instance has printed a line that matches `--ready`. */
  ready: { instance: string }
  exit: {
    instance: string
    isRequested: boolean
    restarts: boolean
    error?: string | undefined
  }
  /**
   * A remark for the timeline. `isFailure` marks an unplanned failure, after which `clean-rebalance` accepts
   * duplicates.
   */
  note: { message: string; instance: string; isFailure?: boolean }
  /** Quorate's own thread, which runs the in-memory servers, was blocked for this long. Slow real servers count too. */
  lag: { seconds: number }
  /** All cores of the machine were busy for this long. */
  saturation: { seconds: number }
  /** Quorate itself has failed to observe or to control the run, which makes the run undecided. */
  harnessError: { message: string }
}

/** What the injector records. */
export interface FaultEventData<Fault> {
  /** Only a fault that took effect. `seconds` is the length of a delay or an outage. */
  fault: { fault: Fault; message?: string | undefined; lanes: readonly string[]; seconds?: number | undefined }
  /** A fault is over. `of` is the number of its `fault` event. */
  recovery: { of: number }
  skip: { fault: Fault; cause: string }
}

/** `at` is in seconds from the start of the run. `number` orders the events of all kinds. */
export type StampedEvent<Data> = Readonly<Data & { at: number; number: number }>

export type EventsByKind<Data> = { readonly [Kind in keyof Data]: readonly StampedEvent<Data[Kind]>[] }

/**
 * Whether an exit is a crash even after a stop signal. A shell reports SIGABRT and SIGSEGV as 134 and 139. Other exit
 * codes are not, because launchers and runtimes also return them when SIGTERM ends a healthy program.
 */
export const isFatalExit = ({ error = "" }: LifecycleEventData["exit"]): boolean =>
  /^(SIG(SEGV|ABRT|BUS|ILL|FPE)|exit code 13[49])$/.test(error)

export const describeExit = ({ instance, error }: LifecycleEventData["exit"]): string =>
  `${instance} terminates with ${error ?? "exit code 0"}`

export const findLongestDelay = ({ fault }: EventsByKind<FaultEventData<unknown>>): number =>
  Math.max(0, ...fault.map(({ seconds = 0 }) => seconds))

export const formatSeconds = (seconds: number): string => `${Number(seconds.toFixed(1))} s`
