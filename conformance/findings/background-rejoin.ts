import { type ChildProcess, spawn } from "node:child_process"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { setTimeout as sleep } from "node:timers/promises"
import { invariant } from "../../src/support/errors.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { ensureJars } from "../../tools/real-servers/jars.ts"
import { javaProgram } from "../../tools/real-servers/java.ts"
import { KafkaAdmin } from "./admin.ts"
import type { ReproducibleFinding } from "./finding.ts"
import { startOneBroker } from "./one-broker.ts"

/** A short session only saves time. */
const settings = {
  "offsets.topic.replication.factor": 1,
  "group.consumer.min.session.timeout.ms": 6000,
  "group.consumer.session.timeout.ms": 6000,
  "group.consumer.min.heartbeat.interval.ms": 500,
  "group.consumer.heartbeat.interval.ms": 500,
}

/** Each instance is a process of its own, so that a signal can pause it as a long garbage collection would. */
export const backgroundRejoin: ReproducibleFinding = {
  says: "A fenced KIP-848 consumer rejoins in the background, so its transaction commits a second output for an input.",
  control: "the consumers have an empty rebalance listener",
  releases: ["kafka-4.4.0"],
  async reproduce(attempt) {
    const { classpath } = await ensureJars(attempt.release)
    const cluster = await startOneBroker(attempt, settings)
    const processes: ChildProcess[] = []

    function start(name: string) {
      const source = join(packageRoot, "conformance/findings/groups/Processor.java")
      const args = [source, `127.0.0.1:${cluster.port(1)}`, name, String(attempt.isControl)]
      const java = spawn(javaProgram(), ["-XX:TieredStopAtLevel=1", "-cp", classpath, ...args], {
        stdio: ["pipe", "pipe", "inherit"],
      })
      const lines = createInterface(java.stdout)[Symbol.asyncIterator]()
      processes.push(java)
      async function run(step: "write" | "poll" | "process" | "read"): Promise<string> {
        java.stdin.write(`${step}\n`)
        const { value } = await lines.next()
        invariant(value !== undefined, `instance ${name} has ended`)
        attempt.say(`instance ${name}, ${step}: ${value}`)
        return value
      }
      return { java, run }
    }

    try {
      const admin = new KafkaAdmin(cluster, 1)
      for (const topic of ["input", "output"]) await admin.createTopic(topic, [1])
      const a = start("a")
      await a.run("write")
      await a.run("poll")
      a.java.kill("SIGSTOP")
      const b = start("b")
      await b.run("poll")
      await b.run("process")
      a.java.kill("SIGCONT")
      // Its handler goes on for a few heartbeats.
      await sleep(5000)
      await a.run("process")
      const outputs = await b.run("read")
      return {
        isViolated: outputs === "order-1 order-1",
        logs: [],
        result: [`A read_committed consumer reads: ${outputs}`],
      }
    } finally {
      for (const java of processes) java.kill("SIGKILL")
      await cluster.close()
    }
  },
}
