import type { Undo } from "../../../serve/index.ts"
import { delayMs, downMs, type Effect, type Effects, type Strike } from "./effects.ts"
import { partitionsInUse, partitionsOf } from "./partitions.ts"
import type { Stage } from "./stage.ts"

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

/** Kafka is built to survive one failure at a time. */
function unrestIn(stage: Stage): string | undefined {
  const { faults } = stage.cluster.status()
  if (stage.cluster.brokers.length === 1) return "it needs more --brokers"
  return faults.some((command) => command.startsWith("hold")) ? "another fault was holding replication back" : undefined
}

/** Why the application's topics cannot do without a broker. */
function needOf(stage: Stage, broker: number): string | undefined {
  const tight = partitionsInUse(stage).find(
    ({ isr, minInsyncReplicas }) => isr.includes(broker) && isr.length <= minInsyncReplicas,
  )
  if (tight)
    return `${tight.topic} had no replica to spare above min.insync.replicas. Give it more with --topic, and enough --brokers`
  return stage.cluster.status().brokers[broker] === "up" ? undefined : "the broker was down already"
}

/** Strikes the broker of the request, or another one that can be spared. */
const onBroker =
  (says: string, act: (strike: Strike) => unknown, isFit = (_: Strike): boolean => true): Effect =>
  (given) => {
    const candidates = [given.broker, ...brokersOf(given)].map((broker) => ({ ...given, broker })).filter(isFit)
    const strike = candidates.find(({ broker }) => !needOf(given, broker))
    if (strike === undefined) return unrestIn(given) ?? `${needOf(given, candidates[0]?.broker ?? 1)}`
    return (
      unrestIn(given) ?? {
        says: `broker ${strike.broker} ${says}`,
        lanes: [`broker ${strike.broker}`],
        act: () => act(strike),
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

/** The faults of the cluster are timed rows of its own table. */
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
    keep(at, 250, [at.cluster.inject("holdLeader", at.broker)], () =>
      keep(at, downMs, [at.cluster.inject("crash", at.broker)]),
    ),
  ),
  "restart-broker": onBroker("restarts after a controlled shutdown", (at) =>
    keep(at, downMs, [at.cluster.inject("shutDown", at.broker)]),
  ),
  "broker-down": onBroker(
    "crashes, and stays down",
    ({ cluster, broker }) => cluster.crash(broker),
    ({ broker, fleet }) => broker > 1 || fleet.knowsAllBrokers,
  ),
  "lose-disk": onBroker("crashes, and restarts with an empty disk", ({ cluster, broker }) => cluster.loseDisk(broker)),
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
  "isolate-broker": onBroker("is partitioned from the controller for a while", (at) =>
    keep(at, delayMs, [at.cluster.inject("cut", at.broker, "controller")]),
  ),
  "unclean-election": onBroker("falls behind, and becomes leader after the others have crashed", (at) =>
    keep(at, delayMs, [at.cluster.inject("holdBack", at.broker)], () => electAlone(at)),
  ),
}
