/** An event of a history: a client sent a request or received a response, or the system told it something. */
export interface HistoryEvent {
  readonly process: string
  /** `ok` happened, `fail` certainly did not, and `info` means that nobody knows. */
  readonly type: "invoke" | "ok" | "fail" | "info" | "event"
  readonly f: string
  readonly error?: string | undefined
  /** Ties a response to its request, where a process has several open. */
  readonly op?: string | undefined
}

/** An event with its place, and the other half of its operation. */
export interface HistoryLine<E extends HistoryEvent = HistoryEvent> {
  /** The number of the line in the file, from 1. */
  readonly number: number
  readonly event: E
  /** The request that this event answers. */
  readonly request?: HistoryLine<E> | undefined
}

/** A request and its response; none where the history ends before. */
export interface HistoryOperation<E extends HistoryEvent> {
  readonly request: HistoryLine<E>
  readonly answer: HistoryLine<E> | undefined
}
