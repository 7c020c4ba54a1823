import type { KafkaCluster } from "../../../real-servers/kafka-cluster.ts"
import { untilStarted } from "../../../real-servers/waiting.ts"
import { QuorateError } from "../../../support/errors.ts"
import type { ClusterShape, Move, Round, ServerEvent } from "../recording/tape.ts"
import { Barrier } from "./barrier.ts"
import { look, type Sight, toldBy, withLogs } from "./look.ts"
import { disagreementIn, staleMetadata } from "./metadata.ts"
import { withPatience } from "./patience.ts"
import { hasQuorum, type Statuses, whyUnplayable } from "./playable.ts"
import { unfinishedReplication } from "./replication.ts"
import { type Answers, type Requests, send } from "./requests.ts"
import { type Candidate, RestFinder } from "./rest.ts"
import { Servers } from "./servers.ts"
import { lagDetectionFactor, lagMsOf, type RealOptions, sessionMsOf } from "./settings.ts"
import { Watch } from "./watch.ts"

/** Extra time for an ISR change to become visible after the leader has noticed a slow follower. */
const isrChangeMs = 2000

/** The part of a round that shows the cluster. */
export type Observed = Pick<Round, "topics" | "controller" | "lockedOut">

/** Real servers that play the moves of a recording. `play` is `act` or `send`, and then `rest`. */
export class RealCluster {
  readonly shape: ClusterShape
  readonly #servers: Servers
  readonly #watch: Watch
  readonly #barrier: Barrier
  readonly #finder: RestFinder
  #sight: Sight = { topics: new Map(), told: new Map(), unfinished: [] }
  #isClosed = false

  private constructor(shape: ClusterShape, servers: Servers, sessionMs: number) {
    this.shape = shape
    this.#servers = servers
    this.#watch = new Watch(servers)
    this.#barrier = new Barrier(servers.kafka)
    const stuckMs = lagDetectionFactor * lagMsOf(sessionMs) + isrChangeMs
    this.#finder = new RestFinder({ stuckMs, giveUpMs: untilStarted.seconds * 1000 + stuckMs })
  }

  /** Returns once all servers run and are at rest. None of them outlives this process. */
  static async start(shape: ClusterShape, options: RealOptions = {}): Promise<RealCluster> {
    const cluster = new RealCluster(shape, await Servers.start(shape, options), sessionMsOf(shape, options))
    try {
      // A session that was lost during the start does no harm, since there is no topic yet.
      await cluster.#finder.find(() => cluster.#candidate())
      cluster.#watch.beginRound()
      await cluster.rest()
      return cluster
    } catch (error) {
      await cluster.close()
      throw error
    }
  }

  /** The brokers, with their ports, settings and logs. Use `act` to kill, pause or start one. */
  get kafka(): KafkaCluster {
    return this.#servers.kafka
  }

  /** With `whyUnplayable`, this says which moves can come next. */
  get statuses(): Statuses {
    return this.#servers.statuses
  }

  /** The work that Kafka left undone in the last round, although it had the time. */
  get stuck(): readonly string[] {
    return this.#finder.stuck
  }

  /** Plays a move, and waits for rest. Throws `SpoiledRound` if the result says nothing about Kafka. */
  async play(move: Move): Promise<Round> {
    const obstacle = whyUnplayable(this.statuses, move)
    if (obstacle !== undefined) throw new QuorateError("USAGE", `This move cannot be played: ${obstacle}.`)
    if (move.server !== undefined) {
      await this.act(move.server)
      return { server: move.server, ...(await this.rest()) }
    }
    const { requests } = move
    const answers = await this.send(requests)
    const observed = await this.rest()
    return { requests, answers: withPatience(answers, requests, this.#sight), ...observed }
  }

  /** Signals or starts a server, and does not wait for rest. So a pause can end within its session. */
  async act(event: ServerEvent): Promise<void> {
    await this.#servers.act(event)
    this.#watch.note(event)
  }

  /** Stops a broker that serves clients until it may go. That takes until all paused brokers have resumed. */
  stopInTime(id: number): Promise<void> {
    this.#watch.note({ is: "stop", role: "broker", id })
    return this.#servers.stopInTime(id)
  }

  /** Sends requests to the servers that the last look or rest showed, and waits only for the responses. */
  send(requests: Requests): Promise<Answers> {
    return send(this.#servers, this.#sight, requests)
  }

  /** The cluster now, at rest or not. It leaves out paused brokers. Undefined if the others do not answer. */
  async look(): Promise<Observed | undefined> {
    const sight = this.#servers.canDescribe ? await look(this.#servers) : undefined
    if (typeof sight !== "object") return undefined
    this.#sight = sight
    return observedIn(sight)
  }

  /** Waits for rest. A paused broker must lose its session for that. Throws `SpoiledRound`. */
  async rest(): Promise<Observed> {
    this.#sight = (await this.#finder.find(() => this.#candidate())).sight
    const lockedOut = this.#watch.endRound(this.#sight.topics)
    return { ...(this.#servers.canDescribe && observedIn(this.#sight)), ...(lockedOut.length > 0 && { lockedOut }) }
  }

  /**
   * Waits until nothing is `missing` from the cluster, or until it has stood still for `stuckMs`. Paused brokers are left out, and
   * may keep their sessions. Their open fetches have ended when this returns.
   */
  async until(missing: (observed: Observed) => readonly string[], stuckMs: number): Promise<Observed> {
    const finder = new RestFinder({ stuckMs, giveUpMs: untilStarted.seconds * 1000 + stuckMs })
    const { sight } = await finder.find(async () => {
      if (this.#isClosed) throw new Error("The cluster is closed.")
      const sight = await look(this.#servers)
      if (typeof sight === "string") return sight
      const observed = observedIn(sight)
      return {
        sight,
        text: JSON.stringify(observed),
        unfinished: missing(observed),
        flush: () => this.#barrier.drain(sight),
      }
    })
    this.#sight = sight
    return observedIn(sight)
  }

  /** The server of the quorum that leads. Undefined during an election, and without a quorum. */
  quorumLeader(): Promise<number | undefined> {
    return this.#servers.quorumLeader()
  }

  /** Ends all servers. It may be called at any time. */
  close(): Promise<void> {
    this.#isClosed = true
    return this.#servers.close()
  }

  async #candidate(): Promise<(Candidate & { readonly sight: Sight }) | string> {
    if (this.#isClosed) throw new Error("The cluster is closed.")
    const servers = this.#servers
    await this.#watch.checkProcesses()
    const sight = await steadyLook(servers, this.#sight)
    if (typeof sight === "string") return sight
    const replication = await unfinishedReplication(servers, sight.topics)
    const unfinished = [...this.#watch.openSessions(), ...sight.unfinished, ...staleMetadata(sight), ...replication]
    return { sight, unfinished, text: JSON.stringify(observedIn(sight)), flush: () => this.#barrier.pass(sight) }
  }
}

function observedIn({ topics, controller }: Sight): Observed {
  return { topics: Object.fromEntries(topics), ...(controller !== undefined && { controller }) }
}

/** Looks at the cluster once the servers agree on who is up and who leads them. A text says why they do not. */
async function steadyLook(servers: Servers, before: Sight): Promise<Sight | string> {
  if (hasQuorum(servers.statuses) && (await servers.quorumLeader()) === undefined)
    return "the quorum has no stable leader"
  if (!servers.canDescribe) {
    // If nobody can name the leaders, they stay the same. Their followers go on fetching.
    const topics = await withLogs(servers, before.topics)
    return typeof topics === "string" ? topics : { topics, told: new Map(), unfinished: [] }
  }
  // Most of a round is the wait for a start or for the end of a session. So a cheap request comes first.
  const members = await toldBy(servers, [])
  const sight = typeof members === "string" ? members : (disagreementIn(members) ?? (await look(servers)))
  return typeof sight === "string" ? sight : (disagreementIn(sight.told, sight.controller) ?? sight)
}
