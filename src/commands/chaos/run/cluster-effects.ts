import type { RunningTimeout, Undo } from "../../../serve/index.ts"
import { formatList } from "../../../support/text.ts"
import { compact, compactedTopics } from "./compaction.ts"
import type { KafkaRunContext } from "./context.ts"
import { delayMs, downMs, type FaultEffect, type FaultEffects, type KafkaFaultContext } from "./effects.ts"
import { describeTimeout, isLongTransaction } from "./members.ts"
import { partitionsInUse, partitionsOf } from "./partitions.ts"

/** Replication stops this long before a crash, so that the broker has writes that its followers lack. */
const unreplicatedMs = 250

type BrokerImpact = "brief" | "stays down" | "loses data"

const brokersOf = ({ cluster }: KafkaRunContext): readonly number[] => cluster.brokers.map((_, index) => index + 1)
const allLanes = (context: KafkaRunContext): readonly string[] => brokersOf(context).map((broker) => `broker ${broker}`)

/** Keeps faults for some time, or until the run ends, and then undoes just these. `next` begins right before that. */
async function keepFaults(
  { clock, journal }: KafkaRunContext,
  ms: number,
  undos: readonly Undo[],
  next?: () => unknown,
): Promise<void> {
  for (const undo of undos) journal.on("end", undo)
  await clock.sleep(ms)
  const following = journal.isOver || next?.()
  for (const undo of undos) undo()
  await following
}

/** Why no broker fault is possible now. Kafka is built to survive one failure at a time. */
function explainUnsafeCluster(context: KafkaRunContext): string | undefined {
  const { faults } = context.cluster.status()
  if (context.cluster.brokers.length === 1) return "it needs more --brokers"
  return faults.some((command) => command.startsWith("hold")) ? "another fault was holding replication back" : undefined
}

/** Why the application cannot do without a broker. The topics that it creates itself often have one replica, and can be offline for a moment. */
function explainBrokerNeeded(context: KafkaFaultContext, broker: number, impact: BrokerImpact): string | undefined {
  const { setup, cluster, supervisor } = context
  const isVital = (topic: string): boolean =>
    impact !== "brief" || topic.startsWith("__") || [...setup.input, ...setup.output].includes(topic)
  const tight = partitionsInUse(context).filter(
    ({ topic, isr, minInsyncReplicas }) => isVital(topic) && isr.includes(broker) && isr.length <= minInsyncReplicas,
  )
  const topics = [
    ...new Set(
      tight
        .filter(({ topic, replicas }) => replicas.length < 3 && !topic.startsWith("__"))
        .map(({ topic }) => `${topic}:3:3`),
    ),
  ]
  if (tight.length > 0)
    return `${tight[0]?.topic} had no replica to spare above min.insync.replicas. ${topics.length > 0 ? `Pass --topic ${topics.join()}` : "Check that setting and --brokers"}`
  if (impact === "stays down" && broker === 1 && !supervisor.knowsAllBrokers)
    return "the application may know no other broker than the first"
  return cluster.status().brokers[broker] === "up" ? undefined : "the broker was down already"
}

/** Strikes the broker of the request, or another one that can be spared. */
const onBroker =
  (message: string, act: (faultContext: KafkaFaultContext) => unknown, impact: BrokerImpact = "brief"): FaultEffect =>
  (faultContext) => {
    const broker =
      [faultContext.broker, ...brokersOf(faultContext)].find(
        (one) => !explainBrokerNeeded(faultContext, one, impact),
      ) ?? faultContext.cluster.brokers.length
    return (
      explainUnsafeCluster(faultContext) ??
      explainBrokerNeeded(faultContext, broker, impact) ?? {
        message: `broker ${broker} ${message}`,
        lanes: [`broker ${broker}`],
        act: () => act({ ...faultContext, broker }),
      }
    )
  }

const onCluster =
  (
    message: (faultContext: KafkaFaultContext) => string,
    act: (faultContext: KafkaFaultContext) => unknown,
  ): FaultEffect =>
  (faultContext) =>
    explainUnsafeCluster(faultContext) ??
    (partitionsInUse(faultContext).some(({ topic, isr }) => topic.startsWith("__") && isr.length < 2)
      ? "the internal topics had no follower in sync"
      : { message: message(faultContext), lanes: allLanes(faultContext), act: () => act(faultContext) })

const expiryEffect =
  (kind: string, message: string, ms: number): FaultEffect =>
  ({ cluster, clock, supervisor, setup }) => {
    const isChosen = (one: RunningTimeout): boolean =>
      one.kind === kind && (!isLongTransaction(one) || setup.requested.includes("expire-transaction"))
    const running = cluster.timeouts().filter((one) => one.kind === kind)
    if (running[0] === undefined) return `no ${kind} was open`
    const skipped = running.find(isChosen)
    if (skipped === undefined) return `the ${describeTimeout(running[0])} is skipped only if --fault names this fault`
    cluster.expire(isChosen)
    return {
      message: `${message}, as after the ${describeTimeout(skipped)}`,
      lanes: supervisor.living.map(({ name }) => name),
      act: () => clock.sleep(ms),
    }
  }

function electAlone(faultContext: KafkaFaultContext): void {
  const { cluster, broker } = faultContext
  const others = brokersOf(faultContext).filter((one) => one !== broker && cluster.status().brokers[one] !== "down")
  const restarts = others.map((one) => cluster.inject("crash", one))
  for (const { topic, index, leader, replicas } of partitionsOf(cluster))
    if (leader === null && replicas.includes(broker)) cluster.electUnclean(topic, index)
  for (const restart of restarts) restart()
}

/** The cluster faults. Each injects faults of the served cluster, and decides how long they last. */
export const clusterEffects: FaultEffects = {
  "expire-member": expiryEffect("session", "the consumers' sessions expire", downMs),
  "expire-transaction": expiryEffect("transaction", "the open transaction times out", 0),
  "move-leaders": (faultContext) => {
    const movable = partitionsOf(faultContext.cluster).filter(({ isr }) => isr.length > 1)
    if (movable.length === 0) return "no partition had a follower in sync"
    return {
      message: "the partitions get new leaders",
      lanes: allLanes(faultContext),
      act: () => movable.map(({ topic, index }) => faultContext.cluster.moveLeader(topic, index)),
    }
  },
  "move-coordinators": onCluster(
    () => "the coordinators move to other brokers",
    ({ cluster }) => (["groups", "transactions"] as const).map((of) => cluster.moveCoordinator(of)),
  ),
  // Other leaders go on, so that a commit can still cover a write that is about to be lost.
  "crash-broker": onBroker("crashes before its last writes are replicated, and restarts", (target) =>
    keepFaults(target, unreplicatedMs, [target.cluster.inject("holdLeader", target.broker)], () =>
      keepFaults(target, downMs, [target.cluster.inject("crash", target.broker)]),
    ),
  ),
  "restart-broker": onBroker("restarts after a controlled shutdown", (target) =>
    keepFaults(target, downMs, [target.cluster.inject("shutDown", target.broker)]),
  ),
  "broker-down": onBroker("crashes, and stays down", ({ cluster, broker }) => cluster.crash(broker), "stays down"),
  "lose-disk": onBroker(
    "crashes, and restarts with an empty disk",
    ({ cluster, broker }) => cluster.loseDisk(broker),
    "loses data",
  ),
  "hold-followers": onCluster(
    ({ setup }) => `followers stop replicating for ${setup.outage} s`,
    (target) =>
      keepFaults(
        target,
        1000 * target.setup.outage,
        brokersOf(target).map((one) => target.cluster.inject("holdBack", one)),
      ),
  ),
  outage: (target) => ({
    message: `no broker can be reached for ${target.setup.outage} s`,
    lanes: allLanes(target),
    act: () =>
      keepFaults(
        target,
        1000 * target.setup.outage,
        brokersOf(target).map((one) => target.cluster.inject("cut", one, "clients")),
      ),
  }),
  compact: (target) => ({
    message: `the log cleaner runs on ${formatList(compactedTopics(target))}`,
    lanes: allLanes(target),
    attempt: () => compact(target),
  }),
  "isolate-broker": onBroker("is partitioned from the controller for a while", (target) =>
    keepFaults(target, delayMs, [target.cluster.inject("cut", target.broker, "controller")]),
  ),
  "unclean-election": onBroker("falls behind, and becomes leader after the others have crashed", (target) =>
    keepFaults(target, delayMs, [target.cluster.inject("holdBack", target.broker)], () => electAlone(target)),
  ),
}
