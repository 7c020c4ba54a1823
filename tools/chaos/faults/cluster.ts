import { invariant } from "../../../src/support/errors.ts"
import { formatList } from "../../../src/support/text.ts"
import type { Undo } from "../../serve/index.ts"
import type { ChaosCluster } from "../cluster/interface.ts"
import { brokerSettings } from "../cluster/settings.ts"
import type { KafkaRunContext } from "../context/context.ts"
import { partitionsInUse, partitionsOf } from "../context/partitions.ts"
import type { PreparedFault } from "../core/injector.ts"
import { compact, compactedTopics } from "./compaction.ts"
import type { KafkaFaultContext, KafkaFaultEffect, KafkaFaultGroup } from "./definition.ts"
import { delaySeconds, downSeconds } from "./definition.ts"
import { compactionMarker } from "./names.ts"

/*
 * The faults that hit brokers and partitions. The default ones stay within what Kafka is built to survive, so that a
 * lost record is the application's bug. A fault is skipped, with the cause, if it would go beyond that.
 */

/** Replication stops this long before a crash, so that the broker has writes that its followers lack. */
const unreplicatedSeconds = 0.25

/** What a fault does to its broker: it returns soon, never returns in this run, or returns with an empty disk. */
type BrokerImpact = "brief" | "stays down" | "loses data"

const brokersOf = ({ cluster }: KafkaRunContext): readonly number[] => cluster.brokers.map((_, index) => index + 1)
const allLanes = (context: KafkaRunContext): readonly string[] => brokersOf(context).map((broker) => `broker ${broker}`)

/**
 * Keeps faults in place for some time, or until the run ends, and then undoes them. `next` injects a further fault just
 * before that, so that the two overlap.
 */
async function keepFaults(
  { clock, journal }: KafkaRunContext,
  seconds: number,
  undos: readonly Undo[],
  next?: () => unknown,
): Promise<void> {
  for (const undo of undos) journal.on("end", undo)
  await clock.sleep(1000 * seconds)
  const following = journal.isOver || next?.()
  for (const undo of undos) undo()
  await following
}

/** A fault lasts until the brokers have recovered, so that their time does not count against the application. */
async function thenSettle({ cluster }: KafkaRunContext, fault: unknown): Promise<void> {
  await fault
  await cluster.faults.settle?.()
}

/** Why no broker fault is possible now. Kafka is built to survive one failure at a time. */
function explainUnsafeCluster(context: KafkaRunContext): string | undefined {
  if (context.cluster.brokers.length === 1) return "it needs more --brokers"
  return context.cluster.faults.isReplicationHeld() ? "another fault was holding replication back" : undefined
}

/**
 * Why this broker must not fail now, or undefined if it may. Topics that the application creates itself often have one
 * replica, so those may go offline during a brief fault.
 */
function explainBrokerNeeded(context: KafkaFaultContext, broker: number, impact: BrokerImpact): string | undefined {
  const { setup, cluster, supervisor } = context
  const isVital = (topic: string): boolean =>
    impact !== "brief" || topic.startsWith("__") || [...setup.input, ...setup.output].includes(topic)
  const tight = partitionsInUse(context).filter(
    ({ topic, isr, minInsyncReplicas }) => isVital(topic) && isr.includes(broker) && isr.length <= minInsyncReplicas,
  )
  // For the advice: the topics that lack replicas, as `--topic` takes them, which is NAME:PARTITIONS:REPLICAS.
  const countPartitions = (topic: string): number => partitionsOf(cluster).filter((one) => one.topic === topic).length
  const topics = [
    ...new Set(
      tight
        .filter(({ topic, replicas }) => replicas.length < 3 && !topic.startsWith("__"))
        .map(({ topic }) => `${topic}:${countPartitions(topic)}:3`),
    ),
  ]
  if (tight.length > 0)
    return `${tight[0]?.topic} had no replica to spare above min.insync.replicas. ${topics.length > 0 ? `Pass --topic ${topics.join()}` : "Check that setting and --brokers"}`
  if (impact === "stays down" && broker === 1 && !supervisor.knowsAllBrokers)
    return "the application may know no other broker than the first"
  return cluster.brokerState(broker) === "up" ? undefined : "the broker was down already"
}

/** Strikes the broker of the request, or another one that can be spared. */
const onBroker =
  (message: string, act: (context: KafkaFaultContext) => unknown, impact: BrokerImpact = "brief"): KafkaFaultEffect =>
  (context) => {
    const broker =
      [context.broker, ...brokersOf(context)].find((one) => !explainBrokerNeeded(context, one, impact)) ??
      context.cluster.brokers.length
    return (
      explainUnsafeCluster(context) ??
      explainBrokerNeeded(context, broker, impact) ?? {
        message: `broker ${broker} ${message}`,
        lanes: [`broker ${broker}`],
        act: () => thenSettle(context, act({ ...context, broker })),
      }
    )
  }

function explainUnsafeCoordinators(context: KafkaRunContext): string | undefined {
  const lacksFollower = partitionsInUse(context).some(({ topic, isr }) => topic.startsWith("__") && isr.length < 2)
  return explainUnsafeCluster(context) ?? (lacksFollower ? "the internal topics had no follower in sync" : undefined)
}

/** A fault on all brokers at once, for the length of an outage. */
function prepareOutage(context: KafkaFaultContext, message: string, inject: (broker: number) => Undo): PreparedFault {
  const { seconds = context.setup.outage } = context.fault
  return {
    message: `${message} for ${seconds} s`,
    lanes: allLanes(context),
    seconds,
    act: () => thenSettle(context, keepFaults(context, seconds, brokersOf(context).map(inject))),
  }
}

const moveLeaders: KafkaFaultEffect = (context) => {
  const movable = partitionsOf(context.cluster).filter(({ isr }) => isr.length > 1)
  if (movable.length === 0) return "no partition had a follower in sync"
  return {
    message: "the partitions get new leaders",
    lanes: allLanes(context),
    act: () => thenSettle(context, context.cluster.faults.moveLeaders(movable)),
  }
}

const moveCoordinators: KafkaFaultEffect = (context) =>
  explainUnsafeCoordinators(context) ?? {
    message: "the coordinators move to other brokers",
    lanes: allLanes(context),
    act: () => thenSettle(context, context.cluster.faults.moveCoordinators()),
  }

function requireModel({ cluster }: KafkaRunContext): NonNullable<ChaosCluster["model"]> {
  invariant(cluster.model, "a fault that only the model has was planned for real brokers")
  return cluster.model
}

/** Forces an unclean election: crashes all other brokers, elects the one that has fallen behind, and restarts them. */
function electAlone(context: KafkaFaultContext): void {
  const { cluster, broker } = context
  const others = brokersOf(context).filter((one) => one !== broker && cluster.brokerState(one) !== "down")
  const restarts = others.map((one) => cluster.faults.crash(one))
  for (const { topic, index, leader, replicas } of partitionsOf(cluster))
    if (leader === null && replicas.includes(broker)) requireModel(context).inject("electUnclean", topic, index)
  for (const restart of restarts) restart()
}

export const clusterFaults = {
  "move-leaders": {
    description: "each partition gets a new leader",
    family: "cluster",
    weight: 2,
    trigger: "any",
    moment: "received",
    prepare: moveLeaders,
  },
  "move-coordinators": {
    description: "the group and transaction coordinators move to other brokers",
    family: "cluster",
    weight: 2,
    trigger: "any",
    moment: "received",
    prepare: moveCoordinators,
  },
  // Only this broker stops replicating. The others continue, so the application can still commit an offset whose output
  // is about to be lost.
  "crash-broker": {
    description: "a broker crashes before its last writes are replicated, and restarts",
    family: "cluster",
    weight: 2,
    trigger: "any",
    moment: "received",
    prepare: onBroker("crashes before its last writes are replicated, and restarts", (context) =>
      keepFaults(context, unreplicatedSeconds, [context.cluster.faults.holdLeader(context.broker)], () =>
        keepFaults(context, downSeconds, [context.cluster.faults.crash(context.broker)]),
      ),
    ),
  },
  "restart-broker": {
    description: "a broker restarts after a controlled shutdown",
    family: "cluster",
    weight: 1,
    trigger: "any",
    moment: "received",
    prepare: onBroker("restarts after a controlled shutdown", (context) =>
      keepFaults(context, downSeconds, [context.cluster.faults.shutDown(context.broker)]),
    ),
  },
  "broker-down": {
    description: "a broker crashes, and stays down",
    family: "cluster",
    weight: 2,
    trigger: "any",
    moment: "received",
    prepare: onBroker("crashes, and stays down", ({ cluster, broker }) => cluster.faults.crash(broker), "stays down"),
  },
  "lose-disk": {
    description: "a broker restarts with an empty disk",
    family: "cluster",
    weight: 1,
    trigger: "any",
    moment: "received",
    prepare: onBroker(
      "crashes, and restarts with an empty disk",
      ({ cluster, broker }) => cluster.faults.loseDisk(broker),
      "loses data",
    ),
  },
  "hold-followers": {
    description: "followers stop replicating for a while",
    family: "cluster",
    weight: 2,
    trigger: "any",
    moment: "received",
    takesSeconds: true,
    prepare: (context) =>
      explainUnsafeCoordinators(context) ??
      prepareOutage(
        context,
        `with replica.lag.time.max.ms=${(context.setup.realServers?.settings ?? brokerSettings(context.setup))["replica.lag.time.max.ms"]}, followers stop replicating`,
        (broker) => context.cluster.faults.holdBack(broker),
      ),
  },
  outage: {
    description: "no broker can be reached for a while",
    family: "cluster",
    weight: 3,
    trigger: "any",
    moment: "received",
    takesSeconds: true,
    prepare: (context) =>
      prepareOutage(context, "no broker can be reached", (broker) => context.cluster.faults.cutClients(broker)),
  },
  compact: {
    description: "the log cleaner runs on the topics with cleanup.policy=compact",
    family: "cluster",
    weight: 3,
    trigger: "any",
    moment: "received",
    needs: { triggers: [compactionMarker], otherwise: "the application uses no compacted topic" },
    // The cleaner needs several records with one key.
    firstAt: { at: "record", count: 14 },
    prepare: (context) => ({
      message: `the log cleaner runs on ${formatList(compactedTopics(context))}`,
      lanes: allLanes(context),
      attempt: () => compact(context),
    }),
  },
  "isolate-broker": {
    description: "a broker is partitioned from the controller, and does not learn that it lost leadership",
    family: "on request",
    weight: 2,
    trigger: "any",
    moment: "received",
    prepare: onBroker("is partitioned from the controller for a while", (context) =>
      keepFaults(context, delaySeconds, [requireModel(context).inject("cut", context.broker, "controller")]),
    ),
  },
  "unclean-election": {
    description: "a broker that lacks acknowledged records becomes their leader",
    family: "on request",
    weight: 2,
    trigger: "any",
    moment: "received",
    prepare: onBroker("falls behind, and becomes leader after the others have crashed", (context) =>
      keepFaults(context, delaySeconds, [context.cluster.faults.holdBack(context.broker)], () => electAlone(context)),
    ),
  },
} satisfies KafkaFaultGroup
