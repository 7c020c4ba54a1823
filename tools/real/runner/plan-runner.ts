// Performs the moves of a plan on real servers, one at a time, and returns what the cluster shows after each.
//
// Outside a pause, a move waits until the cluster has settled. During a pause the cluster cannot settle, so a move
// waits until the cluster shows the state that the model expects. A write can then stay open, and its response is
// reported under `late` in the round in which it arrives.

import type { LockstepMove, RecordedRound, ServerEvent } from "../../../src/driver/instance/recording.ts"
import { noBroker } from "../../../src/model/broker/index.ts"
import { HistoryRecorder } from "../../wire/recorder/history.ts"
import { produceTimeoutMs, responseTimeoutMs } from "../cluster/ask.ts"
import { InconclusiveRoundError } from "../cluster/errors.ts"
import { type ObservedCluster, RealCluster } from "../cluster/real-cluster.ts"
import { idsOf, type ServerStatus, statusOf } from "../cluster/runnable.ts"
import type { WaitForStop } from "../cluster/servers.ts"
import { lagDetectionFactor, type RealClusterOptions, sessionMsOf } from "../cluster/settings.ts"
import { findDeviations } from "../reproduce/expectation.ts"
import { type PlannedMove, type ReproductionPlan, type ReproductionRound, stillOpen } from "../reproduce/plan.ts"
import { DowntimeTracker } from "./downtime-tracker.ts"
import { type ClusterTimeouts, computeTimeouts } from "./times.ts"
import { RecordWriter } from "./writer.ts"

/** The options for running a plan on real servers. */
export interface ReproductionRunnerOptions extends RealClusterOptions {
  /** The factor by which broker sessions are longer than usual. A retry on a busy machine raises it. */
  readonly room?: number
  /** Gets the writes and their answers. */
  readonly history?: HistoryRecorder
}

/** A cluster that differs from the model and stands still for so long will not agree later. In milliseconds. */
const stuckMs = 8000

/** The timeout of a write during a pause. It is longer than any run, so the write stays open until Kafka responds. */
const openMs = 3_600_000

/**
 * A pause that has used this share of the allowed lag may have been noticed, so a difference after it proves nothing.
 */
const noticedLagShare = 0.9

/** Owns the real cluster of one run, and the writes and controlled shutdowns that are still open. */
export class ReproductionRunner {
  readonly cluster: RealCluster
  readonly #times: ClusterTimeouts | undefined
  readonly #writer: RecordWriter
  readonly #downtime = new DowntimeTracker(() => performance.now())
  /** The controlled shutdowns that began during a pause, by broker. They may not finish until the pause ends. */
  readonly #stops = new Map<number, WaitForStop>()
  #topics: RecordedRound["topics"]

  private constructor(cluster: RealCluster, times: ClusterTimeouts | undefined, history: HistoryRecorder) {
    this.cluster = cluster
    this.#times = times
    this.#writer = new RecordWriter({ connect: (broker) => cluster.kafka.connect(broker, responseTimeoutMs) }, history)
  }

  static async start(
    { cluster, plannedMoves }: Pick<ReproductionPlan, "cluster" | "plannedMoves">,
    options: ReproductionRunnerOptions = {},
  ): Promise<ReproductionRunner> {
    const { room: sessionFactor = 1, history = new HistoryRecorder("kafka", {}), ...others } = options
    const times = computeTimeouts(plannedMoves, sessionFactor)
    const settings = { ...others.settings, ...(times?.lagMs && { "replica.lag.time.max.ms": times.lagMs }) }
    const sessionMs = times?.sessionMs ?? sessionFactor * sessionMsOf(cluster, others)
    return new ReproductionRunner(await RealCluster.start(cluster, { ...others, settings, sessionMs }), times, history)
  }

  /** Throws `InconclusiveRoundError` if the result says nothing about Kafka. */
  async perform(plannedMove: PlannedMove): Promise<ReproductionRound> {
    const round = plannedMove.isInPause ? await this.#inPause(plannedMove) : await this.#untilSettled(plannedMove)
    this.#topics = round.topics ?? this.#topics
    this.#writer.take([...Object.keys(round.late ?? {}).map(Number), ...completedRecords(round)])
    return round
  }

  /** Ends all pauses, starts all brokers that are down, and waits until the cluster has settled. */
  async heal(): Promise<void> {
    await this.#actOnAll("paused", "resume")
    await this.#stopped()
    await this.#actOnAll("down", "start")
    this.#topics = (await this.cluster.rest()).topics
  }

  async #actOnAll(status: ServerStatus, is: ServerEvent["is"]): Promise<void> {
    const { statuses } = this.cluster
    for (const id of idsOf(statuses, "broker"))
      if (statusOf(statuses, "broker", id) === status) await this.cluster.act({ is, role: "broker", id })
  }

  async close(): Promise<void> {
    this.#writer.close()
    await this.cluster.close()
  }

  async #untilSettled({ move }: PlannedMove): Promise<ReproductionRound> {
    if (this.#downtime.longestMs > (this.#times?.sessionMs ?? Number.POSITIVE_INFINITY)) throw overlongPause()
    this.#downtime.clear()
    const isResume = move.server?.is === "resume"
    if (!isResume) await this.#stopped()
    // In a network partition, the cluster chooses the receiver and the timeout of a write.
    const written = this.cluster.statuses.cut === undefined ? this.#write(move, produceTimeoutMs) : undefined
    if (written === undefined && !isResume) return this.#withResponses(await this.cluster.perform(move))
    if (move.server !== undefined) await this.cluster.act(move.server)
    await Promise.all([written, this.#stopped()])
    return this.#withResponses({ ...move, ...(await this.cluster.rest()) })
  }

  async #stopped(): Promise<void> {
    await Promise.all(this.#stops.values().map((wait) => wait()))
    this.#stops.clear()
  }

  async #inPause({ move, expected, timer }: PlannedMove): Promise<ReproductionRound> {
    const begun = await this.#begin(move)
    if (!this.cluster.statuses.broker.includes("up")) return this.#withResponses(begun)
    const roundWith = (observed: ObservedCluster): ReproductionRound =>
      this.#withResponses({ ...begun, ...this.#visible(observed) })
    const missing = (observed: ObservedCluster): readonly string[] =>
      expected === undefined ? [] : findDeviations(roundWith(observed), expected).flatMap(({ fields }) => fields)
    const { sessionMs = 0, lagMs = sessionMs } = this.#times ?? {}
    const observed = await this.cluster.until(missing, stuckMs + (timer === undefined ? 0 : lagDetectionFactor * lagMs))
    const differs = missing(observed).length > 0
    if (timer !== undefined) this.#downtime.clear()
    // The last `stuckMs` of the pause were only the wait that has confirmed the difference, so they do not count.
    if (differs && this.#downtime.longestMs - stuckMs > noticedLagShare * lagMs) throw overlongPause()
    return roundWith(observed)
  }

  /** Waits neither for the end of a stop, nor for the response to a write. */
  async #begin(move: LockstepMove): Promise<RecordedRound> {
    if (move.server !== undefined) await this.#signal(move.server)
    else if (this.#write(move, openMs) === undefined)
      return { ...move, answers: await this.cluster.send(move.requests) }
    return move
  }

  async #signal(event: ServerEvent): Promise<void> {
    this.#downtime.note(event)
    if (event.is === "stop") {
      this.#stops.set(event.id, this.cluster.beginStop(event.id))
      return
    }
    if (event.is.startsWith("start")) await this.#stops.get(event.id)?.()
    if (event.is !== "resume") this.#stops.delete(event.id)
    await this.cluster.act(event)
  }

  /** Undefined unless the move is a write to a leader that is up. */
  #write({ requests = {} }: LockstepMove, waitMs: number): Promise<void> | undefined {
    const [topic = "", write] = Object.entries(requests)[0] ?? []
    if (write?.is !== "write") return undefined
    const { partition = 0 } = write
    const leader = this.#topics?.[topic]?.[partition]?.leader ?? noBroker
    if (statusOf(this.cluster.statuses, "broker", leader) !== "up") return undefined
    return this.#writer.send(leader, `${topic}-${partition}`, write, waitMs)
  }

  /** Adds the response to this round's own write, and the responses that have arrived for earlier writes. */
  #withResponses(round: RecordedRound): ReproductionRound {
    const late = new Map(this.#writer.answers)
    const [topic = "", write] = Object.entries(round.requests ?? {})[0] ?? []
    const own = write?.is === "write" && { answers: { [topic]: late.get(write.record) ?? stillOpen } }
    if (write?.is === "write") late.delete(write.record)
    return { ...own, ...round, ...(late.size > 0 && { late: Object.fromEntries(late) }) }
  }

  /** Removes the logs of brokers that are shutting down, because the moment at which they exit is unpredictable. */
  #visible({ topics = {}, ...others }: ObservedCluster): ObservedCluster {
    const running = ([broker]: readonly [string, unknown]): boolean => !this.#stops.has(Number(broker))
    const shown = Object.entries(topics).map(([topic, views]) => [
      topic,
      views.map((view) => ({ ...view, logs: Object.fromEntries(Object.entries(view.logs).filter(running)) })),
    ])
    return { ...others, topics: Object.fromEntries(shown) }
  }
}

const overlongPause = (): InconclusiveRoundError =>
  new InconclusiveRoundError("disturbed", "a pause took so long that the cluster noticed it.")

const completedRecords = ({ requests = {}, answers = {} }: RecordedRound): readonly number[] =>
  Object.entries(requests).flatMap(([topic, request]) =>
    request.is === "write" && answers[topic] !== stillOpen ? [request.record] : [],
  )
