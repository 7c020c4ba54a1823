import type { RealKafkaCluster } from "../../src/real-servers/kafka-cluster.ts"
import type { QuorumMetadata } from "../../src/wire/kafka/messages.ts"

const metadataLog = { topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }

/** The state of the controllers' quorum, from outside: what its leader answers, and what controllers print. */
export class QuorumView {
  readonly #cluster: RealKafkaCluster
  readonly #controllers: readonly number[]

  constructor(cluster: RealKafkaCluster) {
    this.#cluster = cluster
    this.#controllers = cluster.plan.controllers
  }

  /** Only a leader answers without an error. */
  async leader(): Promise<QuorumMetadata | undefined> {
    for (const controller of this.#controllers.filter((one) => this.#cluster.isRunning(one))) {
      const response = await this.#cluster.ask(controller, "DescribeQuorum", { topics: [metadataLog] })
      const quorum = response?.topics[0]?.partitions[0]
      if (quorum?.errorCode === 0) return quorum
    }
    return undefined
  }

  /** The leader's response, once every voter has fetched up to the high watermark. */
  async settledLeader(): Promise<QuorumMetadata | false> {
    const quorum = await this.leader()
    const ends = quorum?.currentVoters.map(({ logEndOffset }) => logEndOffset) ?? []
    return quorum !== undefined && quorum.highWatermark > 0 && Math.min(...ends) >= quorum.highWatermark && quorum
  }

  /** The voters in the log of a controller. It prints them whenever they change, and when it starts. */
  voters(controller: number): readonly string[] {
    const [last = ""] = this.#printed(controller, /Latest set of voters is/).slice(-1)
    return [...last.matchAll(/(\d+)=VoterNode/g)].map(([, id = ""]) => id)
  }

  /** How a controller answered when others stood for election. */
  refusals(controller: number): readonly string[] {
    return this.#printed(controller, /Vote request .* is rejected/)
  }

  head(): string {
    return this.#line(
      "",
      "leader",
      this.#controllers.map((controller) => `voters of ${controller}`),
    )
  }

  async row(what: string): Promise<string> {
    const leader = (await this.leader())?.leaderId ?? "none"
    return this.#line(
      what,
      leader,
      this.#controllers.map((controller) => this.voters(controller).join()),
    )
  }

  #printed(controller: number, what: RegExp): readonly string[] {
    return this.#cluster.processes
      .log(`${controller}`)
      .split("\n")
      .filter((line) => what.test(line))
  }

  #line(what: string, leader: unknown, voters: readonly string[]): string {
    return [what.padEnd(62), `${leader}`.padEnd(6), ...voters.map((ids) => ids.padEnd(12))].join(" ").trimEnd()
  }
}
