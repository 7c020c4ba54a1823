import { type Cluster, logOf, partitions, read } from "./cluster.ts"
import { Consumer, type ConsumerSettings } from "./consumer.ts"
import { commitOffset, committedOffset, type Group, newGroup } from "./groups.ts"
import type { Isolation, VisibleRecord } from "./log.ts"
import { type Effect, isOk } from "./recorder.ts"
import type { Task } from "./world.ts"

export const isolations: readonly Isolation[] = ["read_committed", "read_uncommitted"]

/** Fetches from anywhere, and asks for the offset that a group sent last. */
export function* lookAround(cluster: Cluster, process: string, rounds: number): Task {
  const { world, recorder } = cluster
  for (let round = 0; round < rounds; round++) {
    const partition = world.pick(partitions)
    const log = logOf(cluster, partition)
    yield* fetch(cluster, process, partition, world.pick(isolations), Math.max(0, log.length - world.below(12)))
    const group = world.pick(cluster.groups)
    const latest = recorder.operations.findLast(
      ({ request }) => request.group === group.name && request.f !== "committed",
    )
    yield* askCommitted(cluster, process, group, latest?.request.partition ?? world.pick(group.partitions))
    if (world.chance(20))
      yield* recorder.send(process, { f: "offsets", partition, at: "latest" }, () => ({
        type: "ok",
        offset: log.length,
      }))
  }
}

/** Chooses its partitions and positions itself. */
export function* wander(cluster: Cluster, consumer: Consumer, rounds: number): Task {
  const { world } = cluster
  for (let round = 0; round < rounds; round++) {
    if (round === 0 || world.chance(15)) yield* consumer.assign(partitions.filter(() => world.chance(60)))
    for (const { partition, offset } of consumer.positions.filter(() => world.chance(8)))
      consumer.seek(partition, world.pick(["earliest", "latest", world.below(offset + 1)] as const))
    yield* pollAndCommit(cluster, consumer)
  }
}

/** A member of a group. A static one is replaced halfway by a new process, and reads on. */
export function* follow(cluster: Cluster, settings: ConsumerSettings, rounds: number): Task {
  const consumer = new Consumer(cluster, settings)
  consumer.subscribe()
  for (let round = 0; round < rounds; round++) {
    if (round === 10 && settings.instance !== undefined)
      cluster.world.start(follow(cluster, { ...settings, process: `${settings.process}'` }, 10))
    yield* pollAndCommit(cluster, consumer)
  }
}

/** After all faults: every partition in both isolations, and every offset. */
export function* readFinally(cluster: Cluster): Task {
  for (const partition of partitions)
    for (const isolation of isolations) yield* fetch(cluster, "final", partition, isolation, 0)
  for (const group of cluster.groups)
    for (const partition of group.partitions) yield* askCommitted(cluster, "final", group, partition)
  if (cluster.world.chance(50)) return
  const isolation = cluster.world.pick(isolations)
  const consumer = new Consumer(cluster, { process: "last", group: newGroup("last", partitions), isolation })
  yield* consumer.assign(partitions)
  for (const partition of partitions) consumer.seek(partition, "earliest")
  yield* consumer.poll(true)
  yield* consumer.poll(true)
}

/** Like an automatic commit, it does not wait for its response. */
function* pollAndCommit({ world, recorder }: Cluster, consumer: Consumer): Task {
  yield* consumer.poll()
  const { membership, settings } = consumer
  for (const position of consumer.positions.filter(() => world.chance(30))) {
    const request = { f: "commit-offsets", group: settings.group.name, ...position }
    const effect: Effect = () => commitOffset(world, settings.group, position, membership)
    world.start(recorder.send(settings.process, request, effect))
  }
  yield world.below(20)
}

function* fetch(cluster: Cluster, process: string, partition: string, isolation: Isolation, from: number): Task {
  const { world, recorder } = cluster
  const most = world.isHealed ? Number.POSITIVE_INFINITY : 1 + world.below(12)
  let records: readonly VisibleRecord[] = []
  const request = { f: "fetch", partition, offset: from, isolation, ...(world.isHealed && { final: true }) }
  const operation = yield* recorder.send(process, request, () => {
    const page = read(cluster, partition, from, isolation, most)
    records = page.records
    return { type: "ok", records, highWatermark: page.highWatermark }
  })
  if (isOk(operation)) recorder.reads.push({ partition, isolation, from, records, operation })
}

function* askCommitted({ world, recorder }: Cluster, process: string, group: Group, partition: string): Task {
  const request = { f: "committed", group: group.name, partition, ...(world.isHealed && { final: true }) }
  const effect: Effect = () => ({ type: "ok", offset: committedOffset(world, group, partition, world.suffers(20)) })
  yield* recorder.send(process, request, effect)
}
