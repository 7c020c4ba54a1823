import { type Cluster, electUncleanly, inputs, partitions } from "./cluster.ts"
import { Consumer } from "./consumer.ts"
import { type Group, newGroup, rebalance } from "./groups.ts"
import type { Fault } from "./names.ts"
import { Producer, type TransactionalId } from "./producer.ts"
import { follow, isolations, lookAround, readFinally, wander } from "./readers.ts"
import { Recorder } from "./recorder.ts"
import { type Task, World } from "./world.ts"
import { transform, writeIdempotently, writePlainly, writeTransactions } from "./writers.ts"

/** A run that has ended, with the lines of its history. */
export interface Run extends Cluster {
  readonly history: readonly Readonly<Record<string, unknown>>[]
}

/** What clients see of a correct Kafka under faults, or of a wrong server. It shares no code with the checker. */
export function simulate(seed: number, fault?: Fault): Run {
  const world = new World(seed, fault)
  const groups = [newGroup("alone", partitions), newGroup("readers", inputs), newGroup("app", inputs)] as const
  const reset = world.chance(70) ? "earliest" : "latest"
  const cluster: Cluster = { world, recorder: new Recorder(world), logs: new Map(), groups, reset }
  const uncleanElection = fault === undefined && world.chance(10)
  if (uncleanElection) for (const _ of partitions) world.start(electUncleanly(cluster))
  // Without some of the clients, a history has less evidence, and some partitions have no transactions.
  for (const tasks of clientsOf(cluster, groups)) if (world.chance(75)) for (const task of tasks) world.start(task)
  world.run()
  world.isHealed = true
  if (fault !== undefined || world.chance(85)) world.start(readFinally(cluster))
  world.run()
  const header = { format: "quorate-history/1", system: "kafka", config: { reset, uncleanElection } }
  return { ...cluster, history: [header, ...cluster.recorder.lines] }
}

function clientsOf(cluster: Cluster, [alone, readers, app]: readonly [Group, Group, Group]): readonly Task[][] {
  const { world } = cluster
  const rounds = 3 + world.below(10)
  const idOf = (name: string): TransactionalId => ({ name, coordinator: {} })
  const shared = idOf("shared")
  const isExact = world.chance(75)
  const writer = (id: number, claimed: TransactionalId): Task =>
    writeTransactions(cluster, new Producer(cluster, `writer-${id}`, id), claimed, rounds)
  const wanderer = (process: string): Task =>
    wander(cluster, new Consumer(cluster, { process, group: alone, isolation: world.pick(isolations) }), 2 * rounds)
  const member = (process: string, more: { instance?: string } = {}): Task =>
    follow(cluster, { process, group: readers, isolation: world.pick(isolations), ...more }, 2 * rounds)
  const worker = (id: number): Task => {
    const process = `worker-${id}`
    const consumer = new Consumer(cluster, { process, group: app, isolation: "read_committed", isExact })
    return transform(cluster, [consumer, new Producer(cluster, process, id)], idOf(process), rounds)
  }
  return [
    [writePlainly(cluster, "plain", 3 * rounds)],
    [writeIdempotently(cluster, new Producer(cluster, "idempotent", 1), rounds)],
    [writer(2, shared), writer(3, shared)],
    [writer(4, idOf("own"))],
    [lookAround(cluster, "looker", 2 * rounds)],
    [wanderer("wanderer-1"), wanderer("wanderer-2")],
    [member("member-1"), member("member-2", { instance: "static" }), rebalance(world, readers)],
    [worker(5), worker(6), rebalance(world, app)],
  ]
}
