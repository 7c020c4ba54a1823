import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import type { QuorumMetadata } from "../../tools/wire/kafka/messages.ts"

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
  async leader(among = this.#controllers): Promise<QuorumMetadata | undefined> {
    for (const controller of among.filter((one) => this.#cluster.isRunning(one))) {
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

  /** Whether the leader has had a fetch of this voter or observer after a time of `Date.now()`. */
  async hasFetchedSince(controller: number, time: number): Promise<boolean> {
    const { currentVoters = [], observers = [] } = (await this.leader()) ?? {}
    return [...currentVoters, ...observers].some((one) => one.replicaId === controller && one.lastFetchTimestamp > time)
  }

  /** The voters that a controller uses. It prints them whenever they change, and when it starts. */
  voters(controller: number): readonly string[] {
    const [last = ""] = this.#printed(controller, /Latest set of voters is/).slice(-1)
    return [...last.matchAll(/(\d+)=VoterNode/g)].map(([, id = ""]) => id).sort()
  }

  /** How a controller answered when others stood for election. */
  refusals(controller: number): readonly string[] {
    return this.#printed(controller, /Vote request .* is rejected/)
  }

  /** The votes and pre-votes that a controller gave to a candidate. */
  grants(controller: number, candidate: number): readonly string[] {
    return this.#printed(controller, new RegExp(`Vote request .*replicaId=${candidate},.* is granted`))
  }

  /** The exception with which a controller last exited. */
  fatalFault(controller: number): string | undefined {
    const log = this.#cluster.processes.log(`${controller}`)
    return [...log.matchAll(/Encountered fatal fault.*\n(.*)/g)].at(-1)?.[1]
  }

  head(): string {
    return this.#line(
      "",
      "leader",
      this.#controllers.map((controller) => `voters of ${controller}`),
    )
  }

  async row(what: string): Promise<string> {
    const responses = await Promise.all(this.#controllers.map((controller) => this.leader([controller])))
    const leaders = responses.flatMap((quorum) => quorum?.leaderId ?? [])
    return this.#line(
      what,
      leaders.join() || "none",
      this.#controllers.map((controller) => this.voters(controller).join()),
    )
  }

  #printed(controller: number, what: RegExp): readonly string[] {
    return this.#cluster.processes
      .log(`${controller}`)
      .split("\n")
      .filter((line) => what.test(line))
  }

  #line(what: string, leader: string, voters: readonly string[]): string {
    return [what.padEnd(62), leader.padEnd(6), ...voters.map((ids) => ids.padEnd(12))].join(" ").trimEnd()
  }
}
