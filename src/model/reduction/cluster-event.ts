/** What an event of an incident does, as far as that decides which partitions end alike. */
export interface ClusterEvent {
  /** As the user wrote it. */
  readonly text: string
  /** Its name and its arguments, without the broker or rack that it hits: `crash`, `partition-network clients`. */
  readonly does: string
  /**
   * What it can change:
   * - `brokers`: only the partitions on the brokers that it hits, so a model without those brokers can skip it;
   * - `partitions`: only the partitions that it names;
   * - `quorum`: a controller or a ZooKeeper server;
   * - `cluster`: anything.
   */
  readonly reach: "brokers" | "partitions" | "quorum" | "cluster"
  /** The brokers that it happens to, such as broker 2 for `crash 2`. */
  readonly hits: readonly number[]
  /** It hits all servers of this rack or site too. */
  readonly site?: string | undefined
  /** The controllers or ZooKeeper servers that it hits. 0 stands for one that is not known. */
  readonly voters: readonly number[]
  /** The brokers without which the model cannot run it. */
  readonly needs: readonly number[]
  /** The partitions that it names. A topic stands for its first partition. */
  readonly partitions: readonly string[]
  /** The topic that it changes as a whole. */
  readonly topic?: string | undefined
  /** Whether it is part of a list, such as `[write, crash 1]`. The cluster does not settle between the events of a list. */
  readonly isInList: boolean
  /** Whether the next event is of the same list. */
  readonly isJoined: boolean
  /** Whether it has a race, such as `until read-metadata`, which makes some protocol steps come late. */
  readonly hasRace: boolean
}
