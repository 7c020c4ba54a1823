import type {
  CaughtRequest,
  ClusterStatus,
  Moment,
  NewRecord,
  PartitionStatus,
  RunningTimeout,
  ServedCluster,
  ServedListener,
  StoredRecord,
  Undo,
} from "../../serve/index.ts"

/*
 * The one interface through which a run uses Kafka. `served.ts` implements it on the model, and `real/` on real
 * brokers.
 */

export type ClusterPartition = PartitionStatus & { readonly topic: string; readonly index: number }

/** A request of the application. Only the model could make up an error for it. */
export type ObservedRequest = Omit<CaughtRequest, "fail">

/**
 * Real brokers take time until a fault is in place, and until they have recovered from it. The model is always
 * `steady`.
 */
export type FaultPhase = "injecting" | "recovering" | "steady"

/** The faults that both the model and real brokers have. A promise resolves when its fault is in place. */
export interface ClusterFaults {
  crash(broker: number): Undo
  shutDown(broker: number): Undo
  loseDisk(broker: number): void
  /** No follower replicates from this broker. */
  holdLeader(broker: number): Undo
  /** This broker replicates from no leader. */
  holdBack(broker: number): Undo
  cutClients(broker: number): Undo
  moveLeaders(partitions: readonly ClusterPartition[]): Promise<unknown>
  moveCoordinators(): Promise<unknown>
  /** Returns the records that the log cleaner has removed. */
  compact(topic: string): Promise<readonly StoredRecord[]>
  /** A Produce request that was just received fails as too large. */
  rejectWrite(request: ObservedRequest): Promise<unknown>
  /** The model skips these timeouts. Real brokers get no request that would end or renew them. */
  expire(isChosen: (timeout: RunningTimeout) => boolean): Promise<unknown>
  /** Only real brokers need this. */
  waitForExpiry?(isChosen: (timeout: RunningTimeout) => boolean): Promise<unknown>
  /** Waits until the real brokers that run are in sync again. */
  settle?(): Promise<unknown>
  phase(): FaultPhase
  isReplicationHeld(): boolean
}

/** What a run needs of a Kafka cluster. */
export interface ChaosCluster extends Pick<ServedCluster, "brokers" | "timeouts" | "stop"> {
  readonly faults: ClusterFaults
  /** What real brokers cannot do. */
  readonly model?: Pick<ServedCluster, "inject" | "expire" | "drain">
  watch(watcher: (request: ObservedRequest, moment: Moment) => void): Undo
  /**
   * Makes the following reads final. It aborts open transactions, which would hide the committed records behind them.
   */
  finish(): Promise<unknown>
  /** Opens ports for one instance, so that its requests carry this name. */
  listen(name: string): Promise<Pick<ServedListener, "brokers" | "close">>
  /** Includes those of the internal topics. */
  partitions(): readonly ClusterPartition[]
  brokerState(broker: number): ClusterStatus["brokers"][number] | undefined
  /** Writes a record once, however long faults delay it, and returns its offset. Undefined if the run cannot go on. */
  produce(topic: string, record: NewRecord): Promise<number | undefined>
  /**
   * What a `read_committed` consumer sees from these offsets on, in base64. Nothing while a partition has no leader.
   */
  records(topic: string, from?: readonly number[]): readonly StoredRecord[]
  /** Nothing while the group has no coordinator. */
  committedOffsets(
    group: string,
  ): readonly { readonly partition: string; readonly offset: number; readonly broker: number }[]
  memberIds(group: string): readonly string[]
}
