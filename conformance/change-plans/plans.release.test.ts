// Carries out unsafe plans on real Kafka with the failure that `check` names, and then the plans that it proposes.

import { setTimeout as sleep } from "node:timers/promises"
import { expect, onTestFinished, test } from "vitest"
import { search } from "../../src/index.ts"
import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { shortTimeouts } from "../../tools/real-servers/kafka-settings.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"
import { KafkaAdmin } from "../findings/admin.ts"
import { ProbeApplication, partitions, RequestFailedError, topic } from "../survive/application.ts"
import { eventually } from "../survive/observations.ts"

const controller = 9

interface Case {
  readonly brokers: number
  readonly replicas: readonly number[]
  readonly minIsr: number
  readonly plan: readonly string[]
  readonly unplanned: object
}

/** An operator at a real cluster. A replica that has not caught up gets no response to its fetches. */
class Operator {
  readonly #cluster: RealKafkaCluster
  readonly #application: ProbeApplication
  #repair: (() => void) | undefined
  readonly refusedAt: string[] = []

  constructor(cluster: RealKafkaCluster) {
    this.#cluster = cluster
    this.#application = new ProbeApplication(cluster)
  }

  async #describe() {
    const request = { topics: [{ name: topic }], allowAutoTopicCreation: false }
    const metadata = await this.#cluster.ask(this.#cluster.running[0] ?? 0, "Metadata", request)
    return {
      brokers: metadata?.brokers.map(({ nodeId }) => nodeId) ?? [],
      partitions: metadata?.topics[0]?.partitions ?? [],
    }
  }

  /** Clients write, once the controller has noticed what has happened. A refusal counts if it lasts for ten seconds. */
  async observe(when: string): Promise<void> {
    const { running } = this.#cluster
    if (running.length > 0)
      await waitFor(
        "the brokers to be listed",
        async () => `${(await this.#describe()).brokers.toSorted()}` === `${running}`,
        startupPolling,
      )
    for (const end = Date.now() + 10_000; Date.now() < end; await sleep(300))
      try {
        return await this.#application.write()
      } catch (error) {
        if (!(error instanceof RequestFailedError)) throw error
      }
    this.refusedAt.push(when)
  }

  #hold(follower: number): void {
    for (const leader of this.#cluster.plan.brokers) this.#cluster.links.holdFetches(follower, leader)
  }

  async fail(failure: string): Promise<void> {
    const [fault, broker = ""] = failure.split(" ")
    await this.#cluster.processes.kill(broker)
    this.#repair = () => {
      if (fault === "lose-disk") this.#cluster.replaceDisk(Number(broker))
      this.#cluster.restart(Number(broker))
    }
    await this.observe(failure)
  }

  catchUp(): void {
    this.#cluster.links.healAll()
    this.#repair?.()
    this.#repair = undefined
  }

  async take(step: string, replicasBefore: readonly number[]): Promise<void> {
    const [word, first = "", ...rest] = step.split(" ")
    const cluster = this.#cluster
    if (word === "restart") {
      await cluster.processes.stop(first)
      await this.observe(step)
      this.#hold(Number(first))
      cluster.restart(Number(first))
    } else if (word === "remove-broker") await cluster.processes.kill(first)
    else if (word === "reassign") {
      const replicas = rest.map(Number)
      for (const id of replicas) if (!replicasBefore.includes(id)) this.#hold(id)
      const topics = [{ name: topic, partitions: partitions.map((partitionIndex) => ({ partitionIndex, replicas })) }]
      const response = await cluster.ask(1, "AlterPartitionReassignments", { topics, timeoutMs: 30_000 })
      expect(response?.responses[0]?.partitions.map(({ errorCode }) => errorCode)).toEqual([0, 0, 0])
      await waitFor("the new replicas", async () =>
        (await this.#describe()).partitions.every((one) => one.replicaNodes.length > replicas.length),
      )
    } else {
      this.catchUp()
      const isInSync = async () => {
        const described = (await this.#describe()).partitions
        return (
          described.length > 0 &&
          described.every(
            ({ isrNodes, replicaNodes }) =>
              isrNodes.length === replicasBefore.length && replicaNodes.length === isrNodes.length,
          )
        )
      }
      await waitFor("all replicas to be in sync", isInSync, startupPolling)
    }
    await this.observe(step)
  }

  countLost = async (): Promise<number> => (await eventually(() => this.#application.lostRecords())).length
}

/** `failure` comes after the step with the text `after`. */
async function carryOut(
  { brokers, replicas, minIsr }: Case,
  steps: readonly string[],
  failure: string | null,
  after: string,
) {
  const cluster = await RealKafkaCluster.start({
    release: "kafka-4.4.0",
    brokers: Array.from({ length: brokers }, (_, at) => at + 1),
    controllers: [controller],
    hasRelays: true,
    settings: {
      ...shortTimeouts,
      "broker.session.timeout.ms": 4000,
      // A broker with a new disk may be unfenced before it has reported its replicas. It is then elected only by this
      // periodic check, which by default takes up to five minutes.
      "auto.leader.rebalance.enable": true,
      "leader.imbalance.check.interval.seconds": 2,
      "min.insync.replicas": minIsr,
    },
  })
  onTestFinished(() => cluster.close())
  await new KafkaAdmin(cluster, 1).createTopic(topic, replicas, { partitions: partitions.length })
  const operator = new Operator(cluster)
  await operator.observe("the start")
  for (const step of steps) {
    await operator.take(step, replicas)
    if (step === after && failure !== null) await operator.fail(failure)
  }
  operator.catchUp()
  const result = { refusedAt: operator.refusedAt, lost: await operator.countLost() }
  await cluster.close()
  return result
}

const cases: Readonly<Record<string, Case>> = {
  "a roll without waits": {
    ...{ brokers: 3, replicas: [1, 2, 3], minIsr: 2 },
    plan: ["restart 1", "restart 2", "restart 3"],
    unplanned: {},
  },
  "a broker that is removed while its replica moves": {
    ...{ brokers: 4, replicas: [1, 2, 3], minIsr: 2 },
    plan: ["reassign orders-0 1 2 4", "remove-broker 3"],
    unplanned: { faults: ["crash"], require: ["writable"] },
  },
  "the same with two replicas": {
    ...{ brokers: 3, replicas: [1, 2], minIsr: 1 },
    plan: ["reassign orders-0 1 3", "remove-broker 2"],
    unplanned: {},
  },
}

test.each(Object.entries(cases))("%s does its harm, and the safer plan does not", async (_, one) => {
  const { brokers, replicas, minIsr, plan, unplanned } = one
  const kafka = {
    profile: "4.4.0",
    brokers,
    "min.insync.replicas": minIsr,
    topics: { [topic]: { replicas: [replicas] } },
  }
  const { violations, proposal } = search({ model: "kraft", config: { kafka }, plan, unplanned })
  const [{ property, step, failure } = expect.unreachable()] = violations
  const unsafe = await carryOut(one, plan.slice(0, step.number), failure, step.text)
  if (property === "no-loss") expect(unsafe.lost).toBeGreaterThan(0)
  else expect([unsafe.refusedAt[0], unsafe.lost]).toEqual([failure ?? step.text, 0])
  expect(await carryOut(one, proposal?.plan.map(String) ?? [], failure, step.text)).toEqual({ refusedAt: [], lost: 0 })
})
