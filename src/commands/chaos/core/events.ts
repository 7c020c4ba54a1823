/** The events that every run has. */
export interface LifecycleEventData {
  start: { instance: string }
  /** Its first request, or its open port. */
  up: { instance: string }
  /** `clash` is a log line which says that another process has its port or its lock. */
  exit: {
    instance: string
    isRequested: boolean
    restarts: boolean
    error?: string | undefined
    clash?: string | undefined
  }
  /** `isFailure`: duplicates are to be expected from now on. */
  note: { message: string; instance: string; isFailure?: boolean }
  /** Quorate could not observe all that it needs. */
  harnessError: { message: string }
}

/** `at` is in seconds from the start of the run. `number` orders the events of all kinds. */
export type StampedEvent<Data> = Readonly<Data & { at: number; number: number }>

export type EventsByKind<Data> = { readonly [Kind in keyof Data]: readonly StampedEvent<Data[Kind]>[] }

export const describeExit = ({ instance, error }: LifecycleEventData["exit"]): string =>
  `${instance} terminates with ${error ?? "exit code 0"}`
