import { spawn } from "node:child_process"
import { join } from "node:path"
import { test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { startCluster } from "../../tools/index.ts"
import { installProgram } from "./install.ts"
import { libraries } from "./libraries.ts"

/* Each program in `tour` writes r0 to r4, commits t0, aborts t1, commits t2, writes `last`, and reads in a group. It prints each step. */
const tours = (
  [
    ["kafkajs", "kafkajs.mjs", "classic"],
    ["platformatic", "platformatic.mjs", "classic"],
    ["librdkafka", "librdkafka.py", "classic"],
    ["librdkafka", "librdkafka.py", "consumer"],
    ["java", "Tour.java", "classic"],
    ["java", "Tour.java", "consumer"],
    ["franz", "franz.go", "classic"],
  ] as const
).map(([client, file, protocol]) => ({
  client,
  protocol,
  command: installProgram(libraries[client], join(packageRoot, "conformance/clients/tour", file)),
}))

function historyFrom(steps: readonly string[][]) {
  const partition = "orders-0"
  const events: object[] = [{ format: "quorate-history/1", system: "kafka", config: { minInsyncReplicas: 2 } }]
  const both = (call: object, answer = {}) =>
    events.push({ ...call, type: "invoke" }, { ...call, type: "ok", ...answer })
  both({ process: "transactional", f: "init-producer", transactionalId: "tour" })
  for (const [index, [f, value = "t"]] of steps.entries()) {
    const process = value.startsWith("t") ? "transactional" : "plain"
    if (f === "produce") both({ process, f, partition, acks: "all", value }, { offset: Number(steps[index + 1]?.[1]) })
    else if (f === "begin" || f === "commit" || f === "abort") both({ process, f })
  }
  // A consumer may read a record again after a rebalance.
  const records = [
    ...new Set(steps.filter(([f]) => f === "read").map(([, offset, value]) => JSON.stringify([Number(offset), value]))),
  ].map((one) => JSON.parse(one))
  both(
    { process: "consumer", f: "fetch", partition, offset: 0, isolation: "read_committed", final: true },
    { records, highWatermark: records.at(-1)[0] + 1 },
  )
  return historyOf(events)
}

test.concurrent.for(tours)(
  "$client writes, uses transactions and reads in a $protocol group through failovers",
  async ({ client, command: [program, ...args], protocol }, { expect, onTestFinished }) => {
    const cluster = await startCluster({ topics: { orders: 1 } })
    const failOver = ({ broker }: { broker: number }) => {
      cluster.crash(broker)
      setTimeout(() => cluster.restart(broker), 50)
    }
    const faults = [
      cluster.at({ api: "Produce", count: 3, moment: "appended" }, failOver),
      // @platformatic/kafka 1.35 never looks for a new coordinator, so they move only while it uses none.
      cluster.at({ api: "EndTxn", count: client === "platformatic" ? 3 : 1 }, () =>
        cluster.moveCoordinator("transactions"),
      ),
      cluster.at({ api: client === "platformatic" ? "EndTxn" : "OffsetFetch" }, () =>
        cluster.moveCoordinator("groups"),
      ),
      cluster.at({ api: "Fetch" }, failOver),
    ]
    const child = spawn(program, [...args, protocol], {
      env: { ...process.env, KAFKA_BOOTSTRAP_SERVERS: cluster.bootstrapServers },
    })
    onTestFinished(() => {
      child.kill("SIGKILL")
      return cluster.stop()
    })
    let out = ""
    let err = ""
    child.stdout.on("data", (chunk) => (out += chunk))
    child.stderr.on("data", (chunk) => (err += chunk))
    const isDone = () => /read \d+ last/.test(out) && cluster.committedOffsets("tour")["orders-0"] === 12
    await expect.poll(() => isDone() || child.exitCode !== null || out + err, { timeout: 180_000 }).toBe(true)
    expect(child.exitCode, out + err).toBeNull()
    expect(faults.map(({ hasFired }) => hasFired)).toEqual([true, true, true, true])
    expect(
      cluster
        .records("orders")
        .map(({ value }) => value)
        .join(" "),
    ).toBe("r0 r1 r2 r3 r4 t0 t2 last")
    const steps = out.split("\n").map((line) => line.split(" "))
    expect(judgeHistory(historyFrom(steps)), out).toMatchObject({ verdict: "passed" })
    expect(judgeHistory(historyFrom(steps.filter(([, , value]) => value !== "r2"))).verdict).toBe("violated")
  },
)
