import { spawn } from "node:child_process"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { packageRoot } from "../../../src/support/package-root.ts"
import { ensureJars } from "../../../tools/real-servers/jars.ts"
import { javaProgram } from "../../../tools/real-servers/java.ts"
import type { RealKafkaCluster } from "../../../tools/real-servers/kafka-cluster.ts"
import type { ServerProperties } from "../../../tools/real-servers/server-processes.ts"
import { KafkaAdmin } from "../admin.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "../finding.ts"
import { until } from "../fixture.ts"
import { startOneBroker } from "../one-broker.ts"
import { broker } from "../producer-steps.ts"

export const topic = "orders"
const transactionalId = "shop"

/** Kafka's Java producers with one transactional id, and an administrator. Each call returns `ok`, or the name of its exception. */
export interface JavaProducers {
  start(name: string, settings: ServerProperties): Promise<string>
  /** Makes calls such as `begin`, `send orders a1` and `commit`, up to the first that throws. */
  call(name: string, ...calls: readonly string[]): Promise<string>
  /** Lowers transaction.version, and waits until the broker has the new level. */
  downgrade(version: number): Promise<void>
  /** What the coordinator has in memory for the id. */
  describe(): Promise<{ readonly state: string | undefined; readonly epoch: number | undefined }>
}

interface DowngradeScript extends Pick<ReproducibleFinding, "says" | "control"> {
  readonly settings?: ServerProperties
  perform(producers: JavaProducers, isControl: boolean): Promise<Omit<FindingResult, "logs">>
}

/** Each run has a broker of its own, because the feature belongs to the cluster. */
export const newDowngradeFinding = (script: DowngradeScript): ReproducibleFinding<FindingResult> => ({
  says: script.says,
  control: script.control,
  releases: ["kafka-4.4.0", "kafka-4.0.0"],
  async reproduce(attempt) {
    const cluster = await startOneBroker(attempt, script.settings)
    try {
      await new KafkaAdmin(cluster, broker).createTopic(topic, [broker])
      return { ...(await withJavaProducers(cluster, attempt, script)), logs: [] }
    } finally {
      await cluster.close()
    }
  },
})

async function withJavaProducers(
  cluster: RealKafkaCluster,
  { release, say, isControl }: FindingRunOptions,
  script: DowngradeScript,
): Promise<Omit<FindingResult, "logs">> {
  const { classpath } = await ensureJars(release)
  const program = [
    join(packageRoot, "conformance/findings/downgrades/Producers.java"),
    `127.0.0.1:${cluster.port(broker)}`,
  ]
  const java = spawn(javaProgram(), ["-XX:TieredStopAtLevel=1", "-cp", classpath, ...program], {
    stdio: ["pipe", "pipe", "inherit"],
  })
  const lines = createInterface(java.stdout)[Symbol.asyncIterator]()

  async function ask(line: string): Promise<string> {
    java.stdin.write(`${line}\n`)
    for (let next = await lines.next(); !next.done; next = await lines.next())
      if (next.value.startsWith("returned ")) return next.value.slice("returned ".length)
    throw new Error("The Java producers have exited.")
  }

  async function readVersion(): Promise<number | undefined> {
    const connection = await cluster.connect(broker)
    const version = connection?.levelOf("transaction.version")
    connection?.close()
    return version
  }

  const producers: JavaProducers = {
    async start(name, settings) {
      const pairs = Object.entries({ "transactional.id": transactionalId, ...settings }).map((pair) => pair.join("="))
      const result = await ask(`${name} start ${pairs.join(" ")}`)
      say(`${name}: initTransactions → ${result}`)
      return result
    },
    async call(name, ...calls) {
      let result = "ok"
      const made: string[] = []
      for (const call of calls) {
        made.push(call)
        result = await ask(`${name} ${call}`)
        if (result !== "ok") break
      }
      say(`${name}: ${made.join(", ")} → ${result}`)
      return result
    },
    async downgrade(version) {
      const result = await producers.call("administrator", `downgrade ${version}`)
      if (result !== "ok") throw new Error(`Kafka rejected the downgrade: ${result}`)
      await until("the new transaction.version", async () => (await readVersion()) === version)
    },
    async describe() {
      const described = await cluster.ask(broker, "DescribeTransactions", { transactionalIds: [transactionalId] })
      const [found] = described?.transactionStates ?? []
      return { state: found?.transactionState, epoch: found?.producerEpoch }
    },
  }
  return script.perform(producers, isControl).finally(() => java.stdin.end())
}
