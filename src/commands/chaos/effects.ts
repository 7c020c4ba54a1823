import type { CaughtRequest } from "../../serve/index.ts"
import type { Instance } from "./instances/fleet.ts"
import { partitionsOf } from "./partitions.ts"
import type { Run } from "./run.ts"
import type { FaultKind } from "./types.ts"

/** Where a fault strikes. */
export interface Strike {
  readonly run: Run
  readonly instance: Instance | undefined
  readonly broker: number
  readonly request: CaughtRequest | undefined
}

/** What the timeline says of a fault, and the work that does and undoes it. False if it is not possible now. */
type Effect = (strike: Strike) => false | undefined | readonly [says: string, act: () => unknown]

const delayMs = 1500
const downMs = 1000
/** How long a fault waits for a new instance to begin its work. */
const startSeconds = 15

const sleep = ({ clock }: Run, ms: number): Promise<void> => clock.sleep(ms)

async function startOne(run: Run, delay: number): Promise<void> {
  const next = await run.fleet.start(delay)
  await run.until(() => next?.status !== "running" || next.isAtWork, startSeconds)
}

const restarting =
  (how: "kill" | "stop", says: string): Effect =>
  ({ run, instance }) =>
    instance && [`${instance.name} ${says}`, () => run.fleet[how](instance).then(() => startOne(run, 200))]

/** Kafka is built to survive one failure at a time, and only with a replica to spare. */
function canSpareBroker({ cluster }: Run): boolean {
  const { partitions, faults } = cluster.status({ internal: true })
  return (
    !faults.some((command) => command.startsWith("hold")) &&
    Object.values(partitions).every(({ isr, minInsyncReplicas }) => isr.length > minInsyncReplicas)
  )
}

const onBroker =
  (says: string, act: (run: Run, broker: number) => unknown): Effect =>
  ({ run, broker }) =>
    canSpareBroker(run) && [`broker ${broker} ${says}`, () => act(run, broker)]

const brokersOf = ({ cluster }: Run): readonly number[] => cluster.brokers.map((_, index) => index + 1)

/** The faults of the cluster are timed rows of its own table. Those of single records are in `injector.ts`. */
export const effects: Readonly<Partial<Record<FaultKind, Effect>>> = {
  kill: restarting("kill", "is killed"),
  stop: restarting("stop", "gets a stop signal"),
  pause: ({ run, instance }) =>
    instance && [
      `${instance.name} is paused, and its sessions expire`,
      async () => {
        const resume = instance.running?.pause()
        instance.status = "paused"
        await sleep(run, delayMs)
        resume?.()
        if (instance.status === "paused") instance.status = "running"
        run.tell(`${instance.name} resumes`)
      },
    ],
  "second-instance": ({ run }) =>
    run.fleet.living.length + run.fleet.coming === 1 && [
      "another instance is added",
      async () => {
        await startOne(run, 0)
        await sleep(run, downMs)
        const second = run.fleet.living[1]
        if (second?.status !== "running") return
        run.tell(`${second.name} gets a stop signal`)
        await run.fleet.stop(second)
      },
    ],
  "expire-member": ({ run }) =>
    run.cluster.expire(({ kind }) => kind === "session") > 0 && [
      "the consumers' sessions expire",
      () => sleep(run, downMs),
    ],
  "expire-transaction": ({ run }) =>
    run.cluster.expire(({ kind }) => kind === "transaction") > 0 && ["the open transaction times out", () => {}],
  "lose-request": ({ request }) => request && ["the connection closes before the broker gets it", request.lose],
  "lose-answer": ({ request }) => request && ["the broker handles it, and the response is lost", request.lose],
  "delay-request": ({ run, request }) =>
    request && [`the request takes ${delayMs} ms`, () => Promise.all([request.delay(delayMs), sleep(run, delayMs)])],
  "delay-answer": ({ run, request }) =>
    request && [`the response takes ${delayMs} ms`, () => Promise.all([request.delay(delayMs), sleep(run, delayMs)])],
  "move-leaders": ({ run }) => {
    const movable = partitionsOf(run.cluster).filter(({ isr }) => isr.length > 1)
    return (
      movable.length > 0 && [
        "the partitions get new leaders",
        () => movable.map(({ topic, index }) => run.cluster.moveLeader(topic, index)),
      ]
    )
  },
  "move-coordinators": ({ run }) =>
    canSpareBroker(run) && [
      "the coordinators move to other brokers",
      () => (["groups", "transactions"] as const).map((of) => run.cluster.moveCoordinator(of)),
    ],
  "crash-broker": onBroker(
    "crashes before its last writes are replicated, and restarts",
    async ({ cluster, injector }, broker) => {
      // Other leaders go on, so that a commit can still cover a write that is about to be lost.
      await injector.keep(250, [cluster.inject("holdLeader", broker)], () =>
        injector.keep(downMs, [cluster.inject("crash", broker)]),
      )
    },
  ),
  "restart-broker": onBroker("restarts after a controlled shutdown", ({ cluster, injector }, broker) =>
    injector.keep(downMs, [cluster.inject("shutDown", broker)]),
  ),
  // With a fixed port, the application may know no other broker than the first.
  "broker-down": (strike) =>
    !(strike.run.setup.port && strike.broker === 1) &&
    onBroker("crashes, and stays down", (run, broker) => run.cluster.crash(broker))(strike),
  "lose-disk": onBroker("crashes, and restarts with an empty disk", (run, broker) => run.cluster.loseDisk(broker)),
  "hold-followers": ({ run }) =>
    canSpareBroker(run) && [
      `followers stop replicating for ${run.setup.outage} s`,
      () =>
        run.injector.keep(
          1000 * run.setup.outage,
          brokersOf(run).map((one) => run.cluster.inject("holdBack", one)),
        ),
    ],
  outage: ({ run }) => [
    `no broker can be reached for ${run.setup.outage} s`,
    () =>
      run.injector.keep(
        1000 * run.setup.outage,
        brokersOf(run).map((one) => run.cluster.inject("cut", one, "clients")),
      ),
  ],
  "isolate-broker": onBroker("is partitioned from the controller for a while", ({ cluster, injector }, broker) =>
    injector.keep(delayMs, [cluster.inject("cut", broker, "controller")]),
  ),
  "unclean-election": onBroker("falls behind, and becomes leader after the others have crashed", (run, broker) =>
    run.injector.keep(delayMs, [run.cluster.inject("holdBack", broker)], () => electAlone(run, broker)),
  ),
}

function electAlone(run: Run, broker: number): void {
  const { cluster } = run
  const others = brokersOf(run).filter((one) => one !== broker && cluster.status().brokers[one] !== "down")
  const restarts = others.map((one) => cluster.inject("crash", one))
  for (const { topic, index, leader, replicas } of partitionsOf(cluster))
    if (leader === null && replicas.includes(broker)) cluster.electUnclean(topic, index)
  for (const restart of restarts) restart()
}
