import { spawn } from "node:child_process"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { packageRoot } from "../../../src/support/package-root.ts"
import { ensureJars } from "../../../tools/real-servers/jars.ts"
import { javaProgram } from "../../../tools/real-servers/java.ts"
import type { RealKafkaCluster } from "../../../tools/real-servers/kafka-cluster.ts"
import type { ServerProperties } from "../../../tools/real-servers/server-processes.ts"
import { KafkaAdmin } from "../admin.ts"
import type { FindingRunOptions, ReproducibleFinding } from "../finding.ts"
import { until } from "../fixture.ts"
import { startOneBroker } from "../one-broker.ts"

/** A consumer of Kafka's Java client, with auto commit off. */
export interface JavaConsumer {
  readonly owned: ReadonlySet<string>
  readonly events: readonly string[]
  set(flag: "poll" | "assigned" | "empty" | "revoked" | "close"): void
  clear(flag: "poll" | "empty"): void
  sees(event: string): Promise<unknown>
  owns(count: number): Promise<unknown>
  close(): Promise<unknown>
}

/** A group and a topic of two partitions, which have the same name. */
export interface JavaConsumerGroup {
  readonly name: string
  readonly cluster: RealKafkaCluster
  start(name: string, ...settings: readonly ServerProperties[]): JavaConsumer
}

export interface GroupScript extends Pick<ReproducibleFinding, "says" | "control"> {
  /** Returns whether Kafka has violated the property. */
  perform(group: JavaConsumerGroup, isControl: boolean): Promise<boolean>
}

/** One broker, and one process for the consumers of any number of scripts. That process ends with its input. */
export async function startJavaConsumers(attempt: Pick<FindingRunOptions, "release" | "classes">) {
  const cluster = await startOneBroker(attempt, {
    "offsets.topic.replication.factor": 1,
    "group.initial.rebalance.delay.ms": 3000,
  })
  const source = join(packageRoot, "conformance/findings/groups/Consumers.java")
  const { classpath } = await ensureJars(attempt.release)
  const java = spawn(javaProgram(), ["-XX:TieredStopAtLevel=1", "-cp", classpath, source], {
    stdio: ["pipe", "pipe", "inherit"],
  })
  const listeners = new Map<string | undefined, (words: readonly string[]) => void>()
  createInterface(java.stdout).on("line", (line) => {
    const [, member, ...words] = line.split(" ")
    listeners.get(member)?.(words)
  })

  function start(
    group: string,
    say: FindingRunOptions["say"],
    name: string,
    settings: readonly ServerProperties[],
  ): JavaConsumer {
    const owned = new Set<string>()
    const events: string[] = []
    function sendCommand(command: string): void {
      java.stdin.write(`${group}/${name} ${command}\n`)
    }
    listeners.set(`${group}/${name}`, ([event = "", ...about]) => {
      events.push([event, ...about].join(" "))
      say(`consumer ${name}: ${events.at(-1)}`)
      for (const partition of about) {
        if (event === "assigned") owned.add(partition)
        else owned.delete(partition)
      }
    })
    const usual = {
      "bootstrap.servers": `127.0.0.1:${cluster.port(1)}`,
      "group.id": group,
      "enable.auto.commit": false,
      "metadata.max.age.ms": 2000,
    }
    const { topics = group, ...all } = Object.assign(usual, ...settings)
    const pairs = Object.entries(all).map((pair) => pair.join("="))
    sendCommand(`start ${topics} ${pairs.join(" ")}`)
    const sees = (event: string) => until(`${name}: ${event}`, () => events.some((one) => one.startsWith(event)))
    return {
      owned,
      events,
      sees,
      set: (flag) => sendCommand(`set ${flag}`),
      clear: (flag) => sendCommand(`clear ${flag}`),
      owns: (count) => until(`${name} to own ${count}`, () => owned.size === count),
      close() {
        sendCommand("set close")
        return sees("closed")
      },
    }
  }

  return {
    async perform(
      script: GroupScript,
      name: string,
      { isControl, say }: Pick<FindingRunOptions, "isControl" | "say">,
    ): Promise<boolean> {
      await new KafkaAdmin(cluster, 1).createTopic(name, [1], { partitions: 2 })
      return script.perform(
        { name, cluster, start: (member, ...settings) => start(name, say, member, settings) },
        isControl,
      )
    },
    close(): Promise<void> {
      java.stdin.end()
      return cluster.close()
    },
  }
}

export const newGroupFinding = (script: GroupScript): ReproducibleFinding => ({
  ...script,
  releases: ["kafka-4.4.0"],
  async reproduce(attempt) {
    const consumers = await startJavaConsumers(attempt)
    const isViolated = await consumers.perform(script, "orders", attempt).finally(consumers.close)
    return { isViolated, logs: [], result: [isViolated ? `Shown: ${script.says}` : "No property was violated."] }
  },
})
