import { afterAll, beforeAll, describe, expect, test } from "vitest"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { ProbeApplication, partitions, topic } from "./application.ts"
import { startCombinedNodes } from "./combined-nodes.ts"
import { eventually, fetchLeaders, keepsWorking, waitUntilSettled } from "./observations.ts"
import { expectSameLive, predict, type SurviveColumns } from "./predictions.ts"

const nodes = [1, 2, 3]

const clusters = (["3.9.1", "4.4.0"] as const).flatMap((version) => [
  { version, offsets: 3, transactionLog: 1 },
  { version, offsets: 1, transactionLog: 3 },
])

describe.each(clusters)(
  "Kafka $version, copies of the offsets: $offsets, of the transaction log: $transactionLog",
  ({ version, offsets, transactionLog }) => {
    let cluster: RealKafkaCluster
    let application: ProbeApplication

    beforeAll(async () => {
      cluster = await startCombinedNodes(`kafka-${version}`, nodes, {
        "offsets.topic.replication.factor": offsets,
        "transaction.state.log.replication.factor": transactionLog,
        "transaction.state.log.min.isr": Math.min(2, transactionLog),
      })
      application = new ProbeApplication(cluster)
      await eventually(() => application.createTopic(topic, partitions.length))
      await eventually(() => application.write())
      await Promise.all([eventually(() => application.useGroups()), eventually(() => application.useTransactions())])
      await waitUntilSettled(cluster)
      // Every broker leads a partition of each topic, so the nodes differ only in whether they are the active controller.
      expect(await fetchLeaders(cluster)).toEqual({
        [topic]: nodes,
        __consumer_offsets: nodes,
        __transaction_state: nodes,
      })
    })
    afterAll(() => cluster?.close())

    /** What continues while a node is down, and whether all records are there once it is back. */
    async function without(node: number, end: "kill" | "stop"): Promise<SurviveColumns> {
      await cluster.processes[end](`${node}`)
      const [writes, reads, newTopics, groups, transactions] = await Promise.all([
        keepsWorking(cluster, () => application.write()),
        keepsWorking(cluster, () => application.read()),
        keepsWorking(cluster, () => application.createTopic()),
        keepsWorking(cluster, () => application.useGroups()),
        keepsWorking(cluster, () => application.useTransactions()),
      ])
      cluster.restart(node)
      await waitUntilSettled(cluster)
      const lost = await eventually(() => application.lostRecords())
      // The missing node was the only cause of a stop.
      await Promise.all([eventually(() => application.useGroups()), eventually(() => application.useTransactions())])
      return { writes, reads, newTopics, groups, transactions, keepsRecords: lost.length === 0 }
    }

    function compare(fails: string, observed: SurviveColumns): void {
      // Each of these two columns is seen both ways in each release.
      expect(observed).toMatchObject({ groups: offsets === 3, transactions: transactionLog === 3 })
      expect(predict(cluster, fails)).toEqual(observed)
    }

    test("the running cluster gets the answers of its files", () =>
      expectSameLive(cluster, ["1 broker", "rolling restart"]))

    test("1 broker: the active controller is killed", async () => {
      const controller = await waitFor("an active controller", () => cluster.controller())
      compare("1 broker", await without(controller, "kill"))
    })

    test("rolling restart: the active controller shuts down, and then a follower", async () => {
      const controller = await waitFor("an active controller", () => cluster.controller())
      // It comes back as a follower, so the same node stands for the others. One cluster of each release tries that too.
      for (const node of offsets === 3 ? [controller, controller] : [controller])
        compare("rolling restart", await without(node, "stop"))
    })
  },
)
