// The requests about topics and brokers that the strict oracle can ask for. The client in tools/test/kafka sends them.

/** Names a topic beside the run's own. The client puts the name of the run before it. */
interface Other {
  readonly other?: string | undefined
}

/** The run's topic, once every broker knows it and each leader serves. */
export interface ReadyTopic {
  readonly partitions: number
  readonly topicId?: string
}

export interface StrictPlacement {
  readonly leader: number
  readonly isr: readonly number[]
  readonly replicas: readonly number[]
}

/** Requests about topics and brokers. A `broker` is a place in the list of all brokers. */
export interface TopicOperations {
  /** A server without CreateTopics creates the topic when Metadata asks for it, and chooses the number of partitions. */
  readonly createTopic: { readonly request: { readonly partitions: number }; readonly answer: ReadyTopic }
  /** A request that must create nothing, so the client does not wait for a topic. */
  readonly tryTopic: {
    readonly request: Other & {
      readonly partitions: number
      readonly replicationFactor?: number | undefined
      readonly validateOnly?: boolean | undefined
    }
    readonly answer: object
  }
  /** After a success, the client waits until no broker knows the topic. */
  readonly deleteTopic: { readonly request: Other; readonly answer: object }
  readonly addPartitions: { readonly request: { readonly total: number }; readonly answer: ReadyTopic }
  /** It creates no topic. */
  readonly metadata: {
    readonly request: Other & { readonly broker: number; readonly mayBeMissing?: boolean | undefined }
    readonly answer: ReadyTopic & {
      readonly missingBrokers: readonly number[]
      readonly leaders: readonly number[]
      readonly placements: readonly StrictPlacement[]
    }
  }
  /** `differing` names the APIs whose versions are not those that the broker gave when the client connected. */
  readonly apiVersions: {
    readonly request: { readonly broker: number; readonly isTooNew?: boolean | undefined }
    readonly answer: { readonly differing: readonly string[] }
  }
}
