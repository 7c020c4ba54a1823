export interface KafkaRecord {
  readonly key: string | null
  readonly value: string | null
  readonly headers: readonly (readonly [key: string, value: string | null])[]
  /** Milliseconds after a moment that the client chooses for the run, shortly before it. */
  readonly time: number
}

/** Requests to the leader of a partition of the run's topic. */
export interface LogOperations {
  readonly produce: {
    readonly request: {
      readonly partition: number
      readonly records: readonly KafkaRecord[]
      readonly acks: "all" | "1" | "0"
    }
    readonly answer: { readonly offset: number }
  }
}
