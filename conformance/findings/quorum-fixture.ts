import { readFileSync } from "node:fs"
import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import type { RealClusterPlan } from "../../tools/real-servers/kafka-settings.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"
import type { FindingRunOptions } from "./finding.ts"
import { QuorumView } from "./quorum-view.ts"

/** Starts a dynamic quorum without brokers and with Kafka's default timeouts, runs the steps of a finding on it, and stops it. */
export async function withQuorum<T>(
  { release, classes, say }: FindingRunOptions,
  plan: Pick<RealClusterPlan, "controllers" | "hasRelays">,
  steps: (quorum: QuorumFixture) => Promise<T>,
): Promise<T> {
  const cluster = await RealKafkaCluster.start({ ...plan, release, classes, brokers: [], hasDynamicQuorum: true })
  try {
    const quorum = new QuorumFixture(cluster, say)
    say(quorum.view.head())
    for (const controller of plan.controllers) await quorum.waitUntilServing(controller)
    return await steps(quorum)
  } finally {
    await cluster.close()
  }
}

/** What a run does with a quorum. On a busy machine the leader can change at any time, so each request looks for it again. */
export class QuorumFixture {
  readonly cluster: RealKafkaCluster
  readonly view: QuorumView
  readonly #say: FindingRunOptions["say"]

  constructor(cluster: RealKafkaCluster, say: FindingRunOptions["say"]) {
    this.cluster = cluster
    this.view = new QuorumView(cluster)
    this.#say = say
  }

  /** Prints a step, and the state of the quorum after it. */
  async show(step: string): Promise<void> {
    this.#say(await this.view.row(step))
  }

  /** All controllers except these. */
  except(...excluded: readonly number[]): number[] {
    return this.cluster.plan.controllers.filter((one) => !excluded.includes(one))
  }

  async settledLeader(): Promise<number> {
    return (await waitFor("a leader that all voters follow", () => this.view.settledLeader(), startupPolling)).leaderId
  }

  /** Waits for the end of a controller's start, during which it can stall for seconds. */
  async waitUntilServing(controller: number): Promise<void> {
    const hasStarted = () => this.cluster.processes.log(`${controller}`).includes("Kafka Server started")
    await waitFor(`controller ${controller} to start`, hasStarted, startupPolling)
  }

  async removeVoter(controller: number): Promise<void> {
    await this.#changeVoters(controller, false, (leader) =>
      this.cluster.ask(leader, "RemoveRaftVoter", this.#voter(controller)),
    )
  }

  async addVoter(controller: number): Promise<void> {
    const listeners = [{ name: "CONTROLLER", host: "127.0.0.1", port: this.#advertisedPort(controller) }]
    const addition = { ...this.#voter(controller), listeners, timeoutMs: 5000, ackWhenCommitted: true }
    await this.#changeVoters(controller, true, (leader) => this.cluster.ask(leader, "AddRaftVoter", addition))
  }

  /** Repeats a request until the leader's voters show its effect. A request that timed out can still have had it. */
  async #changeVoters(controller: number, isVoter: boolean, ask: (leader: number) => Promise<unknown>): Promise<void> {
    const isChanged = async () => {
      const quorum = await this.view.leader()
      if (quorum === undefined) return false
      if (quorum.currentVoters.some(({ replicaId }) => replicaId === controller) === isVoter) return true
      await ask(quorum.leaderId)
      return false
    }
    await waitFor(`the ${isVoter ? "addition" : "removal"} of voter ${controller}`, isChanged)
  }

  #voter(controller: number) {
    return { clusterId: null, voterId: controller, voterDirectoryId: this.cluster.disk(controller) }
  }

  /** The port of a controller's relay, if it has one. */
  #advertisedPort(controller: number): number {
    const settings = readFileSync(this.cluster.settingsFile(controller), "utf8")
    return Number(/^advertised\.listeners=.*:(\d+)$/m.exec(settings)?.[1] ?? this.cluster.port(controller))
  }
}
