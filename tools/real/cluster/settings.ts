// The broker settings of a real cluster for replays and recordings. The timeouts are short, so that a round ends soon,
// and far apart, so that they expire in a predictable order.

import type { ClusterShape } from "../../../src/driver/instance/recording.ts"
import type { RealClusterPlan } from "../../real-servers/kafka-settings.ts"
import type { ServerProperties } from "../../real-servers/server-processes.ts"

/** What a run may set differently. */
export interface RealClusterOptions extends Pick<RealClusterPlan, "settings" | "features" | "classes"> {
  /** The length of a broker's session. A longer one suits a busy machine, but each kill takes that long. */
  readonly sessionMs?: number
  /** Gets a line before a release is downloaded. By default, the line goes to stderr. */
  readonly say?: (line: string) => void
}

/**
 * A broker needs two thirds of its session to notice that its ZooKeeper server is paused, and then has to find another.
 */
export function sessionMsOf({ mode, quorum }: ClusterShape, { sessionMs }: RealClusterOptions): number {
  return sessionMs ?? (mode === "zookeeper" && quorum > 1 ? 12_000 : 5000)
}

/**
 * The value of `replica.lag.time.max.ms`. It is much longer than the session, so that the two timers do not race. With
 * relays it equals the session, because most writes during a network partition wait for it. That causes no race, since
 * no follower lags until something is written.
 */
export const lagMsOf = ({ hasRelays }: ClusterShape, sessionMs: number): number =>
  hasRelays ? sessionMs : sessionMs + 15_000

/**
 * A leader looks for slow followers twice per `replica.lag.time.max.ms`, so it notices one up to half a period late.
 */
export const lagDetectionFactor = 1.5

/** With KRaft, a broker forwards a request again if the controller has not responded in this time. */
export const forwardMs = 20_000

/** How long the fetch of a follower waits at a leader that has no new record. */
export const fetchWaitMs = 150

const never = 24 * 3_600_000

/** Kafka's timers either fire within a round, or never. */
export function buildBrokerSettings(shape: ClusterShape, sessionMs: number): ServerProperties {
  return {
    "broker.session.timeout.ms": sessionMs,
    "zookeeper.session.timeout.ms": sessionMs,
    "replica.lag.time.max.ms": lagMsOf(shape, sessionMs),
    "broker.heartbeat.interval.ms": 400,
    "replica.fetch.wait.max.ms": fetchWaitMs,
    "replica.fetch.backoff.ms": 100,
    "replica.high.watermark.checkpoint.interval.ms": 250,
    "replica.socket.timeout.ms": 20_000,
    "controller.socket.timeout.ms": forwardMs,
    "controlled.shutdown.retry.backoff.ms": 200,
    "controller.quorum.election.timeout.ms": 700,
    "controller.quorum.election.backoff.max.ms": 300,
    "controller.quorum.fetch.timeout.ms": 2500,
    // A slow start must not end a broker.
    "initial.broker.registration.timeout.ms": never,
    "zookeeper.connection.timeout.ms": never,
    "auto.leader.rebalance.enable": false,
    "unclean.leader.election.interval.ms": never,
    // These make many partitions cheap.
    "log.cleaner.enable": false,
    "log.index.size.max.bytes": 4096,
    // Otherwise Kafka with ZooKeeper reserves the ids above 1000 for brokers that have none.
    ...(shape.brokerIds && { "broker.id.generation.enable": false }),
  }
}
