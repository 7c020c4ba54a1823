import { expect, onTestFinished, test } from "vitest"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { startServedCluster } from "../cluster/served.ts"
import type { ChaosOptions } from "../options/types.ts"
import { weakSettingNotes } from "../report/notes.ts"
import { withClusterOption } from "./cluster.ts"
import { createSetup } from "./setup.ts"

const single = `services:
  kafka:
    image: apache/kafka:3.7.2
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
`

async function start(options: ChaosOptions) {
  const setup = createSetup(["app"], await withClusterOption({ input: "orders", ...options }))
  const cluster = await startServedCluster(setup, expect.fail)
  onTestFinished(() => cluster.stop())
  const partitions = cluster.partitions()
  return { orders: partitions.find(({ topic }) => topic === "orders"), notes: weakSettingNotes(setup, partitions) }
}

test("without files, a run has the recommended cluster", async () => {
  expect(await start({})).toMatchObject({ orders: { replicas: { length: 3 }, minInsyncReplicas: 2 }, notes: [] })
})

test("files give Kafka's defaults, also if those allow no transactions, and a note names the weak one", async () => {
  expect(await start({ cluster: temporaryFile("compose.yaml", single) })).toMatchObject({
    orders: { replicas: [1], minInsyncReplicas: 1 },
    notes: [expect.stringMatching(/^Kafka itself can lose records of orders: with one replica/)],
  })
})
