// What KRaft and ZooKeeper mode have in common for a replay: servers that store the metadata, and a way to read it.

import type { PartitionView } from "../../../src/driver/instance/recording.ts"
import type { ServerProcesses } from "../../real-servers/server-processes.ts"
import type { KafkaResponses } from "../../wire/kafka/messages.ts"

/** A partition as the controller has it. One that never had a leader has the epoch -1 with ZooKeeper. */
export type AssignedPartition = Omit<PartitionView, "logs" | "end">

/** What the controller has decided so far. */
export interface ControllerView {
  readonly topics: ReadonlyMap<string, readonly AssignedPartition[]>
  /** With ZooKeeper: the broker that is the controller. */
  readonly controller?: number
  /** Work that the controller should still do. */
  readonly unfinished: readonly string[]
}

/** What each broker that is up returns for a request for all metadata. */
export type MetadataByBroker = ReadonlyMap<number, KafkaResponses["Metadata"]>

/** The KRaft controllers or the ZooKeeper servers of a cluster, with ids from 1 on. */
export interface RealQuorum {
  readonly processes: ServerProcesses
  /** The name of a server's process. */
  nameOf(id: number): string
  start(id: number): void
  replaceDisk(id: number): void
  /** Cuts a server from the others of the quorum. */
  isolate(id: number): void
  heal(): void
  /**
   * Whether brokers can use this server: it claims to be the active controller, or to be part of a ZooKeeper majority.
   */
  isServing(id: number): Promise<boolean>
  /** The server that leads, once all of these follow it. */
  leaderOf(up: readonly number[]): Promise<number | undefined>
  /** Reads what the controller has decided. A string says why that is not possible now. */
  read(brokerMetadata: MetadataByBroker): Promise<ControllerView | string>
  close(): Promise<void>
}

export const sortIds = (brokers: Iterable<number>): readonly number[] => [...brokers].sort((a, b) => a - b)
