/** The events that every run has. */
export interface LifeData {
  start: { instance: string }
  /** Its first request, or its open port. */
  up: { instance: string }
  /** `clash` is a log line which says that another process has its port or its lock. */
  exit: {
    instance: string
    isAsked: boolean
    restarts: boolean
    error?: string | undefined
    clash?: string | undefined
  }
  /** `isFailure`: duplicates are to be expected from now on. */
  note: { says: string; instance: string; isFailure?: boolean }
  /** Quorate could not observe all that it needs. */
  mishap: { says: string }
}

/** `at` is in seconds from the start of the run. `number` orders the events of all kinds. */
export type Stamped<Data> = Readonly<Data & { at: number; number: number }>

export type EventsOf<Data> = { readonly [Kind in keyof Data]: readonly Stamped<Data[Kind]>[] }

export const exitText = ({ instance, error }: LifeData["exit"]): string =>
  `${instance} terminates with ${error ?? "exit code 0"}`
