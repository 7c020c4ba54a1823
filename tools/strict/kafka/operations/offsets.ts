// The requests about committed offsets that the strict oracle can ask for. The client in tools/test/kafka sends them.

/** The position of a group in a partition of the run's topic. */
export interface StrictCommittedOffset {
  readonly partition: number
  readonly offset: number
  readonly metadata: string
  /** -1 is none. Any other needs a version that can carry it. */
  readonly leaderEpoch: number
}

/** A member of a group as it names itself. The client knows the id that belongs to each name. */
export interface RequestingMember {
  readonly name: string
  /** The generation of a classic group, or the member's epoch in a group of KIP-848. */
  readonly epoch: number
  /** The `group.instance.id` of a static member. */
  readonly instance?: string | undefined
}

/** Requests about the committed offsets of the run's groups. */
export interface OffsetOperations {
  /** The refusal of any partition is the refusal of the request. */
  readonly commitOffsets: {
    readonly request: {
      readonly group: string
      readonly offsets: readonly StrictCommittedOffset[]
      readonly member?: RequestingMember | undefined
      /** Sends it to a broker that is not the coordinator. */
      readonly isAstray?: boolean
    }
    readonly answer: object
  }
  /** The lists of the response are in the order of `partitions`. */
  readonly fetchOffsets: {
    readonly request: {
      readonly group: string
      readonly partitions: readonly number[]
      /** Names no topic in the request. A partition that the response leaves out gets the offset -1. */
      readonly asksForAll?: boolean
      readonly requireStable?: boolean
      /** Another group, which the same request names first. */
      readonly after?: string
    }
    readonly answer: {
      readonly offsets: readonly number[]
      readonly metadata: readonly string[]
      readonly leaderEpochs?: readonly number[]
    }
  }
  readonly deleteGroup: { readonly request: { readonly group: string }; readonly answer: object }
  /** Asks every broker. `coordinators` counts the different brokers of the cluster that they name. */
  readonly findCoordinator: {
    readonly request: { readonly group: string }
    readonly answer: { readonly coordinators: number }
  }
}
