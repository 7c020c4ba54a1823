import type {
  CaughtRequest,
  ClusterOptions,
  ClusterStatus,
  Faults,
  RecordOptions,
  StoredRecord,
  Trigger,
} from "./types.ts"

/** A Kafka cluster for tests, in this process and in memory. */
export interface ServedCluster extends Faults {
  /** `host:port` of each broker. Their ids count from 1. */
  readonly brokers: string[]
  /** The same with commas, as `bootstrap.servers` takes them. */
  readonly bootstrapServers: string
  /** The same after `kafka://`, as `testServer` takes them. */
  readonly url: string
  /** Only with the option `http`. */
  readonly httpUrl: string | undefined
  /** Calls `act` once, at a request. It must not wait for anything. */
  at(trigger: Trigger, act: (request: CaughtRequest) => void): { readonly hasFired: boolean }
  /** Runs a command of the console, such as `crash 2`. */
  run(command: string): void
  status(): ClusterStatus
  /** Throws if the partition has no leader that runs. */
  leaderOf(topic: string, partition: number): number
  /** What a consumer could read now, by partition and offset. */
  records(topic: string, options?: RecordOptions): StoredRecord[]
  /** By partition, such as `orders-0`. */
  committedOffsets(group: string): Record<string, number>
  /** Closes all ports, connections and timers. It then rejects if a function of `at` has thrown. */
  stop(): Promise<void>
}

/** Starts brokers on loopback that real Kafka clients can talk to. The model decides what they answer. */
export async function startCluster(options: ClusterOptions = {}): Promise<ServedCluster> {
  // A program that serves nothing does not load the wire layer.
  const { startServer } = await import("./start.ts")
  return (await startServer(options)).cluster
}
