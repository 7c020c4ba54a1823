import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { MetadataWrites } from "./metadata-writes.ts"
import { type QuorumFixture, withQuorum } from "./quorum-fixture.ts"

/** An idle leader appends two records a second, so the log needs four minutes to grow by this many. */
const truncatedRecords = 500

/** One pre-vote and one vote elect a controller that assumes three voters. After this many, more of them change nothing. */
const enoughGrants = 6

const manyNames = (prefix: string): string[] => Array.from({ length: truncatedRecords }, (_, at) => `${prefix}-${at}`)

/**
 * A former leader truncates its log, and two voters are added at offsets below its old log end. It stores both changes, but
 * keeps the three old voters. In a network partition, it then leads with two of five votes, beside the leader of the other three.
 */
class SplitBrainRun {
  readonly #quorum: QuorumFixture
  readonly #writes: MetadataWrites

  constructor(quorum: QuorumFixture) {
    this.#quorum = quorum
    this.#writes = new MetadataWrites(quorum)
  }

  async run(isControl: boolean): Promise<FindingResult> {
    const quorum = this.#quorum
    const added = quorum.except(await quorum.settledLeader()).slice(2)
    for (const controller of added) await quorum.removeVoter(controller)
    await this.#waitForAll("removed")
    await quorum.show(`controllers ${added.join(" and ")} are observers`)

    const former = await this.#truncateLeader()
    if (isControl) {
      // Twice, because the former leader has also appended a few idle records.
      for (const prefix of ["filler", "more"]) await this.#writes.commit(manyNames(prefix))
      await quorum.show(`the log grows past the old log end of controller ${former}`)
    }
    for (const controller of added) await quorum.addVoter(controller)
    await this.#waitForAll("added")
    await quorum.show(`controllers ${added.join(" and ")} are added, and all have caught up`)

    const [companion = 0] = quorum.except(former, await quorum.settledLeader(), ...added)
    const acknowledged = await this.#writeOnBothSides(former, companion)
    const logs = await this.#heal()
    const lost = await this.#findLost(acknowledged)
    if (lost.length === 0) {
      const result = `allowed: all five controllers have each acknowledged write: ${acknowledged.join(" and ")}.`
      return { isViolated: false, result: [result], logs }
    }
    const result = `violated: write ${lost.join(" and ")} was acknowledged, and no controller has it.`
    return { isViolated: true, result: [result], logs }
  }

  /** Cuts off the leader, gives it records that it cannot commit, and lets it rejoin. Returns that controller. */
  async #truncateLeader(): Promise<number> {
    const quorum = this.#quorum
    const { cluster, view } = quorum
    // The leader resigns three seconds after the cut. The first large write can take longer, so it comes before.
    await this.#writes.commit(manyNames("early"))
    const former = await quorum.settledLeader()
    const others = quorum.except(former)
    this.#cut([former], others)
    void this.#writes.send(former, manyNames("uncommitted"))
    await waitFor(`controller ${former} to append the records`, async () => {
      const { currentVoters = [], highWatermark = 0 } = (await view.leader([former])) ?? {}
      return currentVoters.some(({ logEndOffset }) => logEndOffset >= highWatermark + truncatedRecords)
    })
    await this.#writes.commit(["elected"], others)
    await quorum.show(`leader ${former} is cut off with ${truncatedRecords} uncommitted records`)

    cluster.links.healAll()
    await this.#waitForAll("rejoined")
    await quorum.show(`controller ${former} rejoins, and truncates them`)
    return former
  }

  /** Partitions two controllers from the other three, and returns the writes that were acknowledged. */
  async #writeOnBothSides(former: number, companion: number): Promise<string[]> {
    const quorum = this.#quorum
    const { view } = quorum
    const minority = [former, companion]
    const majority = quorum.except(...minority)
    // The companion is cut off first, because it would refuse its vote if its log were longer.
    this.#cut([companion], majority)
    await this.#writes.commit(["ahead"], majority)
    await waitFor(`controller ${former} to be ahead`, () => this.#writes.has(former, "ahead"))
    const grantsBefore = view.grants(companion, former).length
    this.#cut([former], majority)
    const leader = await this.#writes.commit(["A"], majority)
    await quorum.show(`${minority.join(" and ")} are cut off, and leader ${leader} acknowledges write A`)

    const hasGivenUp = () => view.grants(companion, former).length >= grantsBefore + enoughGrants
    const election = async () => (await view.leader(minority)) ?? (hasGivenUp() && "nobody")
    if ((await waitFor("an election in the minority", election, startupPolling)) === "nobody") {
      await quorum.show(`${minority.join(" and ")} elect nobody`)
      return ["A"]
    }
    const second = await this.#writes.commit(["B"], minority)
    await quorum.show(`${minority.join(" and ")} elect ${second}, which acknowledges write B`)
    return ["A", "B"]
  }

  /** Ends the partition, and restarts each controller that exits until all have caught up. Returns why they exited. */
  async #heal(): Promise<string[]> {
    const quorum = this.#quorum
    const { cluster, view } = quorum
    const faults: string[] = []
    cluster.links.healAll()
    const hasConverged = async () => {
      for (const controller of quorum.except().filter((one) => !cluster.isRunning(one))) {
        faults.push(`controller ${controller} exited: ${view.fatalFault(controller)}`)
        cluster.restart(controller)
      }
      const leader = await view.leader()
      if (leader === undefined) return false
      // Each leader gets a marker of its own, so controllers that have the same marker have the same log.
      const marker = `healed-${leader.leaderId}-${leader.leaderEpoch}`
      return (await this.#writes.send(leader.leaderId, [marker])) && this.#allHave(marker)
    }
    await waitFor("all controllers to follow one leader", hasConverged, startupPolling)
    await quorum.show(
      `the partition ends${faults.length > 0 ? `, and ${faults.length} controllers exit and restart` : ""}`,
    )
    return faults
  }

  async #findLost(acknowledged: readonly string[]): Promise<string[]> {
    const lost: string[] = []
    for (const name of acknowledged) {
      const responses = await Promise.all(this.#quorum.except().map((one) => this.#writes.has(one, name)))
      if (responses.every((has) => has === false)) lost.push(name)
      else if (!responses.every((has) => has === true))
        throw new Error(`The controllers do not agree whether they have write ${name}: ${responses.join(", ")}.`)
    }
    return lost
  }

  /** Writes a marker, and waits until every controller has applied the log up to it. */
  async #waitForAll(marker: string): Promise<void> {
    await this.#writes.commit([marker])
    await waitFor(`all controllers to have the write "${marker}"`, () => this.#allHave(marker))
  }

  async #allHave(name: string): Promise<boolean> {
    const responses = await Promise.all(this.#quorum.except().map((one) => this.#writes.has(one, name)))
    return responses.every((has) => has === true)
  }

  #cut(side: readonly number[], otherSide: readonly number[]): void {
    for (const one of side) for (const other of otherSide) this.#quorum.cluster.links.cut(one, other)
  }
}

export const skippedVoters: ReproducibleFinding = {
  says: "Two of five real Kafka controllers elect a second leader, and an acknowledged write is lost.",
  control: "the log grows past the truncated offsets before the voters are added, and nothing is lost",
  releases: ["kafka-4.4.0"],
  reproduce: (attempt: FindingRunOptions) =>
    withQuorum(attempt, { controllers: [1, 2, 3, 4, 5], hasRelays: true }, (quorum) =>
      new SplitBrainRun(quorum).run(attempt.isControl),
    ),
}
