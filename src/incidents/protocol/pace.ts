// The randomness of one event in a timing that `check` generates. Without a pace, the cluster settles in a fixed order.

/** How one event departs from the settled run. With any pace, its messages and timeouts come in a random order. */
export interface Pace {
  readonly seed: number
  /**
   * The steps that pass within the event: for a client's request, or between a crash and its restart. By default all.
   */
  readonly within?: number | undefined
  /** The steps that pass before the next event. By default all. */
  readonly after?: number | undefined
  /** Holds back the step with this number and others like it, for so many pauses between events. */
  readonly delay?: { readonly step: number; readonly pauses: number } | undefined
}
