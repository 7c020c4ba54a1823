/** What the options say of the cluster. It wins over the files. */
export interface Given {
  readonly brokers?: number | undefined
  readonly replicationFactor?: number | undefined
  readonly minInsyncReplicas?: number | undefined
  readonly uncleanElection?: boolean | undefined
  /** The number of ZooKeeper servers. */
  readonly zookeeper?: number | undefined
  /** The number of KRaft controllers, for a cluster without ZooKeeper. */
  readonly controllers?: number | undefined
  /** The number of racks or sites, over which brokers and servers are spread. */
  readonly racks?: number | undefined
  /** The release of Kafka. */
  readonly kafka?: string | undefined
  /** The one cluster to answer for, if the input has several. */
  readonly cluster?: string | undefined
}
