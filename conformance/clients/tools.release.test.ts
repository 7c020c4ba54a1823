import { spawn } from "node:child_process"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { afterAll, expect, onTestFinished, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { served } from "../../test/helpers/serve/served.ts"
import { installProgram } from "./install.ts"

const folder = mkdtempSync(join(tmpdir(), "quorate-tools-"))
const [java, ...args] = installProgram(
  { name: "kafka-tools", version: "4.4.0" },
  join(packageRoot, "conformance/clients/Tools.java"),
)
const jvm = spawn(java, args, { cwd: folder, stdio: ["pipe", "pipe", "inherit"] })
const results = createInterface(jvm.stdout)[Symbol.asyncIterator]()
afterAll(() => {
  jvm.kill()
  rmSync(folder, { recursive: true })
})

/** A new cluster. `tool(CLASS)` runs a command, and checks its exit code and its output. `@` is the place of the address. */
async function start() {
  const started = await served({ topics: { orders: 2 } }, [])
  onTestFinished(() => expect(started.lines).toEqual([]))
  const tool =
    (name: string) =>
    async (command: string, printed: string | RegExp, { input = "", code = 0 } = {}) => {
      const line = (command.includes("@") ? command : `@ ${command}`).replace(
        "@",
        `--bootstrap-server ${started.cluster.bootstrapServers}`,
      )
      jvm.stdin.write(`${[input, name, ...line.trim().split(" ")].join("\t")}\n`)
      const { value } = await results.next()
      expect.soft(value, `${name} ${command}`).toMatch(printed)
      expect.soft(value, `${name} ${command}`).toMatch(code === 0 ? /^0 (?!.*Exception)/ : /^1 /)
    }
  return { ...started, tool }
}

/** Writes the file `plan.json` about the partition `orders-0`. */
const plan = (fields: object) =>
  writeFileSync(
    join(folder, "plan.json"),
    JSON.stringify({ version: 1, partitions: [{ topic: "orders", partition: 0, ...fields }] }),
  )

test("kafka-topics and kafka-configs", async () => {
  const { tool } = await start()
  const topics = tool("TopicCommand")
  const configs = tool("ConfigCommand")
  await topics("--create --topic b --replica-assignment 3:1 --config retention.ms=5", "Created topic b")
  await topics("--alter --topic b --partitions 2", /^0 $/)
  await topics("--describe --topic b", /PartitionCount: 2 .*retention.ms=5.* Leader: 3 Replicas: 3,1/)
  await topics("--delete --topic b", /^0 $/)
  await topics("--list", /^0 orders $/)
  for (const [entity, setting] of [
    ["--topic orders", "cleanup.policy=compact"],
    ["--broker 2", "log.cleaner.threads=2"],
    ["--broker-defaults", "log.retention.ms=7"],
    ["--group g", "consumer.session.timeout.ms=50000"],
  ] as const) {
    await configs(`--alter ${entity} --add-config ${setting}`, "Completed updating")
    await configs(`--describe ${entity}`, setting)
  }
  await configs("--describe --entity-type groups", "consumer.session.timeout.ms=50000")
  await configs("--describe --topic orders --all", " retention.ms=7 ")
})

test("kafka-reassign-partitions, kafka-leader-election and kafka-log-dirs", async () => {
  const { tool, cluster } = await start()
  const reassign = tool("reassign.ReassignPartitionsCommand")
  await cluster.produce("orders", { value: "a" })
  plan({ replicas: [2, 3] })
  await reassign("--execute --reassignment-json-file plan.json --throttle 1000", "Successfully started")
  await reassign("--verify --reassignment-json-file plan.json", /orders-0 is completed.*Clearing topic-level/)
  await reassign("--list", "No partition reassignments")
  await tool("LogDirsCommand")("--describe --broker-list 2", '"partition":"orders-0","size":69')
  for (const command of ["stop 2", "restart 2"]) cluster.run(command)
  await tool("LeaderElectionCommand")("--election-type preferred --all-topic-partitions", "Successfully completed")
  expect(cluster.leaderOf("orders", 0)).toBe(2)
})

test("the console clients, and the tools for groups and offsets", async () => {
  const { tool } = await start()
  const groups = tool("consumer.group.ConsumerGroupCommand")
  await tool("ConsoleProducer")(
    "--topic orders --reader-property parse.key=true --reader-property key.separator=:",
    /^0 /,
    { input: "a:1 a:2" },
  )
  await tool("consumer.ConsoleConsumer")("--include .* --group g --from-beginning --max-messages 2", "1 2 Processed")
  await groups("--describe --group g", "g orders 0 2 2 0")
  await groups("--reset-offsets --group g --topic orders --to-earliest --execute", "g orders 0 0")
  await tool("GroupsCommand")("--list", "g Classic consumer")
  await groups("--delete-offsets --group g --topic orders", "Successful")
  await groups("--delete --group g", "was successful")
  plan({ offset: 1 })
  await tool("DeleteRecordsCommand")("--offset-json-file plan.json", "low_watermark: 1")
  await tool("GetOffsetShell")("--time earliest", "orders:0:1 orders:1:0")
})

test("kafka-transactions", async () => {
  const { tool, call, write, cluster } = await start()
  const transactions = tool("TransactionsCommand")
  const transactionalId = "pay"
  cluster.coordinatorOf("transactions")
  const { producerId: id = 0n } =
    (await call(3, "InitProducerId", { transactionalId, transactionTimeoutMs: 600_000 })) ?? {}
  await write("a", { transactionalId, producer: { id, epoch: 0, sequence: 0 } })
  await transactions("list", `pay 3 ${id} Ongoing`)
  await transactions("describe --transactional-id pay", /Ongoing 600000 .* orders-0/)
  await transactions(
    "describe-producers --topic orders --partition 0",
    /CurrentTransactionStartOffset \d+ 0 -1 0 \d+ 0 $/,
  )
  await transactions("find-hanging --broker-id 1 --max-transaction-timeout 0", /Duration\(min\) $/)
  await transactions("abort --topic orders --partition 0 --start-offset 0", /^0 $/)
  await transactions("describe-producers --topic orders --partition 0", /None $/)
  await transactions("forceTerminateTransaction --transactionalId pay", /^0 $/)
})

test("the tools for the cluster, its quorum, features and ACLs", async () => {
  const { tool, server, cluster } = await start()
  await tool("ClusterTool")("cluster-id @", server.clusterId)
  await tool("ClusterTool")("list-endpoints @", /3 127.0.0.1 \d+ null unfenced broker/)
  await tool("BrokerApiVersionsCommand")("", "Produce(0): 0 to 13")
  await tool("FeatureCommand")("describe", /metadata.version .*? FinalizedVersionLevel: 4.4-IV/)
  await tool("MetadataQuorumCommand")("describe --status", "LeaderId: 1")
  cluster.crashController()
  await tool("MetadataQuorumCommand")("describe --replication", /Status 2 .* Leader 1 .* Follower 3 .* Follower/)
  await tool("AclCommand")("--list", "SecurityDisabledException", { code: 1 })
})
