import type { Undo } from "../../../serve/index.ts"
import { formatList } from "../../../support/text.ts"
import { compact, compactedTopics } from "./compaction.ts"
import { delayMs, downMs, type Effect, type Effects, type Strike } from "./effects.ts"
import { partitionsInUse, partitionsOf } from "./partitions.ts"
import type { Stage } from "./stage.ts"

/** Replication stops this long before a crash, so that the broker has writes that its followers lack. */
const unreplicatedMs = 250

type Harm = "brief" | "stays down" | "loses data"

const brokersOf = ({ cluster }: Stage): readonly number[] => cluster.brokers.map((_, index) => index + 1)
const allLanes = (stage: Stage): readonly string[] => brokersOf(stage).map((broker) => `broker ${broker}`)

/** Keeps faults for some time, or until the run ends, and then undoes just these. `next` begins right before that. */
async function keep(
  { clock, journal }: Stage,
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
function unrestIn(stage: Stage): string | undefined {
  const { faults } = stage.cluster.status()
  if (stage.cluster.brokers.length === 1) return "it needs more --brokers"
  return faults.some((command) => command.startsWith("hold")) ? "another fault was holding replication back" : undefined
}

/** Why the application cannot do without a broker. The topics that it creates itself often have one replica, and can be offline for a moment. */
function needOf(stage: Strike, broker: number, harm: Harm): string | undefined {
  const { setup, cluster, fleet } = stage
  const isVital = (topic: string): boolean =>
    harm !== "brief" || topic.startsWith("__") || [...setup.input, ...setup.output].includes(topic)
  const tight = partitionsInUse(stage).filter(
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
  if (harm === "stays down" && broker === 1 && !fleet.knowsAllBrokers)
    return "the application may know no other broker than the first"
  return cluster.status().brokers[broker] === "up" ? undefined : "the broker was down already"
}

/** Strikes the broker of the request, or another one that can be spared. */
const onBroker =
  (says: string, act: (strike: Strike) => unknown, harm: Harm = "brief"): Effect =>
  (strike) => {
    const broker =
      [strike.broker, ...brokersOf(strike)].find((one) => !needOf(strike, one, harm)) ?? strike.cluster.brokers.length
    return (
      unrestIn(strike) ??
      needOf(strike, broker, harm) ?? {
        says: `broker ${broker} ${says}`,
        lanes: [`broker ${broker}`],
        act: () => act({ ...strike, broker }),
      }
    )
  }

const onCluster =
  (says: (strike: Strike) => string, act: (strike: Strike) => unknown): Effect =>
  (strike) =>
    unrestIn(strike) ??
    (partitionsInUse(strike).some(({ topic, isr }) => topic.startsWith("__") && isr.length < 2)
      ? "the internal topics had no follower in sync"
      : { says: says(strike), lanes: allLanes(strike), act: () => act(strike) })

const expiring =
  (kind: string, says: string, ms: number): Effect =>
  ({ cluster, clock, fleet }) =>
    cluster.expire((one) => one.kind === kind) > 0
      ? { says, lanes: fleet.living.map(({ name }) => name), act: () => clock.sleep(ms) }
      : `no ${kind} was open`

function electAlone(strike: Strike): void {
  const { cluster, broker } = strike
  const others = brokersOf(strike).filter((one) => one !== broker && cluster.status().brokers[one] !== "down")
  const restarts = others.map((one) => cluster.inject("crash", one))
  for (const { topic, index, leader, replicas } of partitionsOf(cluster))
    if (leader === null && replicas.includes(broker)) cluster.electUnclean(topic, index)
  for (const restart of restarts) restart()
}

/** The cluster faults. Each injects faults of the served cluster, and decides how long they last. */
export const clusterEffects: Effects = {
  "expire-member": expiring("session", "the consumers' sessions expire", downMs),
  "expire-transaction": expiring("transaction", "the open transaction times out", 0),
  "move-leaders": (strike) => {
    const movable = partitionsOf(strike.cluster).filter(({ isr }) => isr.length > 1)
    if (movable.length === 0) return "no partition had a follower in sync"
    return {
      says: "the partitions get new leaders",
      lanes: allLanes(strike),
      act: () => movable.map(({ topic, index }) => strike.cluster.moveLeader(topic, index)),
    }
  },
  "move-coordinators": onCluster(
    () => "the coordinators move to other brokers",
    ({ cluster }) => (["groups", "transactions"] as const).map((of) => cluster.moveCoordinator(of)),
  ),
  // Other leaders go on, so that a commit can still cover a write that is about to be lost.
  "crash-broker": onBroker("crashes before its last writes are replicated, and restarts", (at) =>
    keep(at, unreplicatedMs, [at.cluster.inject("holdLeader", at.broker)], () =>
      keep(at, downMs, [at.cluster.inject("crash", at.broker)]),
    ),
  ),
  "restart-broker": onBroker("restarts after a controlled shutdown", (at) =>
    keep(at, downMs, [at.cluster.inject("shutDown", at.broker)]),
  ),
  "broker-down": onBroker("crashes, and stays down", ({ cluster, broker }) => cluster.crash(broker), "stays down"),
  "lose-disk": onBroker(
    "crashes, and restarts with an empty disk",
    ({ cluster, broker }) => cluster.loseDisk(broker),
    "loses data",
  ),
  "hold-followers": onCluster(
    ({ setup }) => `followers stop replicating for ${setup.outage} s`,
    (at) =>
      keep(
        at,
        1000 * at.setup.outage,
        brokersOf(at).map((one) => at.cluster.inject("holdBack", one)),
      ),
  ),
  outage: (at) => ({
    says: `no broker can be reached for ${at.setup.outage} s`,
    lanes: allLanes(at),
    act: () =>
      keep(
        at,
        1000 * at.setup.outage,
        brokersOf(at).map((one) => at.cluster.inject("cut", one, "clients")),
      ),
  }),
  compact: (at) => ({
    says: `the log cleaner runs on ${formatList(compactedTopics(at))}`,
    lanes: allLanes(at),
    attempt: () => compact(at),
  }),
  "isolate-broker": onBroker("is partitioned from the controller for a while", (at) =>
    keep(at, delayMs, [at.cluster.inject("cut", at.broker, "controller")]),
  ),
  "unclean-election": onBroker("falls behind, and becomes leader after the others have crashed", (at) =>
    keep(at, delayMs, [at.cluster.inject("holdBack", at.broker)], () => electAlone(at)),
  ),
}
