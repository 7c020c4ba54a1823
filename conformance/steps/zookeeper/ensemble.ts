/** ZooKeeper's own servers in one JVM. They do something only during a call, and `EnsembleDriver.java` has the operations. */

import { kafkaRelease } from "../../../examples/kafka-raft/build.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { Jvm } from "../jvm.ts"
import { type Facts, RefusedStep } from "../runner.ts"

export const zooKeeperRelease = "zookeeper-3.9.4"

/** Why the servers cannot run on this machine, if they cannot. */
export const machineObstacle: string | undefined =
  process.platform === "linux"
    ? undefined
    : "The comparison with ZooKeeper needs Linux, where /proc tells when all threads rest"

/** The part of `Status.java` that calls depend on. */
export interface ServerStatus extends Facts {
  readonly state: string
  readonly isDecided: boolean
  /** What each held thread is about to do, by the name of its gate. */
  readonly gates: Facts
  readonly connection: { readonly toLeader: readonly string[]; readonly toLearner: readonly string[] } | null
}

export interface EnsembleStatus extends Facts {
  /** Those that run. */
  readonly servers: Readonly<Record<number, ServerStatus>>
  /** By sender and receiver, such as `1>2`. */
  readonly notifications: Facts
}

export class RealEnsemble {
  /** As of the last call. */
  status: EnsembleStatus = { servers: {}, notifications: {} }
  readonly #jvm = createJvm()

  /** Throws `RefusedStep` if ZooKeeper cannot do it. */
  async call(op: string, fields: Facts): Promise<void> {
    if (machineObstacle !== undefined) throw new QuorateError("USAGE", machineObstacle)
    const { refusal, ...status } = (await this.#jvm.send(op, fields)) as EnsembleStatus
    this.status = status as EnsembleStatus
    if (refusal !== null) throw new RefusedStep(`ZooKeeper cannot take this step: ${refusal}`)
  }

  close(): Promise<void> {
    return this.#jvm.close()
  }
}

const settings = {
  "zookeeper.admin.enableServer": false,
  // A crash copies the files, so it loses nothing that was written.
  "zookeeper.forceSync": "no",
  "zookeeper.preAllocSize": 8,
  // The log thread writes and acknowledges one transaction in a step.
  "zookeeper.maxBatchSize": 1,
  // `HeldElection.java` tells the wait for a better vote by its length, which is 200 ms.
  "zookeeper.fastleader.minNotificationInterval": 1000,
  "znode.container.checkIntervalMs": 1_000_000_000,
}

/** `ZOOKEEPER_LOG=info` prints ZooKeeper's own log. */
function createJvm(): Jvm {
  const { ZOOKEEPER_LOG } = process.env
  return new Jvm({
    part: "zookeeper",
    mainClass: "org.apache.zookeeper.server.quorum.EnsembleDriver",
    // `JsonLines.java` needs Jackson, which is among Kafka's jars.
    releases: [zooKeeperRelease, `kafka-${kafkaRelease}`],
    options: [
      "-Xss256k",
      `-Dorg.slf4j.simpleLogger.defaultLogLevel=${ZOOKEEPER_LOG ?? "off"}`,
      ...Object.entries(settings).map(([name, value]) => `-D${name}=${value}`),
    ],
    showsLog: ZOOKEEPER_LOG !== undefined,
  })
}
