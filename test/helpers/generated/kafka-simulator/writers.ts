import { type Cluster, inputs, outputs, partitions, produce } from "./cluster.ts"
import type { Consumer } from "./consumer.ts"
import { commitOffset, type Group, type Membership, type Position } from "./groups.ts"
import type { Producer, TransactionalId } from "./producer.ts"
import type { Read, SimulatedRequest } from "./recorder.ts"
import { type Task, together } from "./world.ts"

/** Sends each record once, without idempotence. */
export function* writePlainly(cluster: Cluster, process: string, rounds: number): Task {
  const { world, recorder } = cluster
  for (let round = 0; round < rounds; round++) {
    const request: SimulatedRequest = {
      f: "produce",
      partition: world.pick([...inputs, ...partitions]),
      acks: world.chance(25) ? "1" : "all",
      values: [`${process}.${round}`],
    }
    yield* recorder.send(process, request, () => produce(cluster, request))
    yield world.below(30)
  }
}

export function* writeIdempotently(cluster: Cluster, producer: Producer, rounds: number): Task {
  for (let round = 0; round < rounds; round++) {
    if (!(yield* sendBatches(cluster, producer, 1 + cluster.world.below(3)))) producer.raiseEpoch()
  }
}

/** Some of its transactions are empty, and some commit an offset that is not its own. */
export function* writeTransactions(cluster: Cluster, producer: Producer, id: TransactionalId, rounds: number): Task {
  const { world, groups } = cluster
  yield world.below(300)
  for (let round = 0; round < rounds; round++) {
    yield* producer.begin(id)
    let isWhole = yield* sendBatches(cluster, producer, world.below(4))
    for (const group of groups.filter(({ name }) => name === "alone" && world.chance(40))) {
      const position = { partition: world.pick(group.partitions), offset: world.below(8) }
      isWhole &&= yield* sendOffset(cluster, producer, group, position, undefined)
    }
    yield world.delay()
    yield* producer.finish(isWhole && world.chance(75))
  }
}

/** Reads, writes and commits. Only an application that goes back after an abort can name its inputs. */
export function* transform(
  cluster: Cluster,
  [consumer, producer]: readonly [Consumer, Producer],
  id: TransactionalId,
  rounds: number,
): Task {
  const { group, isExact = false } = consumer.settings
  consumer.subscribe()
  for (let round = 0; round < rounds; round++) {
    yield* producer.begin(id)
    let isWhole = yield* writeOutputs(cluster, producer, yield* consumer.poll(), isExact)
    for (const position of consumer.positions)
      isWhole &&= yield* sendOffset(cluster, producer, group, position, consumer.membership)
    if (yield* producer.finish(isWhole && cluster.world.chance(85))) continue
    cluster.world.note("a consumer reads on after an abort", !isExact)
    if (isExact)
      for (const { partition } of consumer.positions) consumer.seek(partition, yield* consumer.startOf(partition))
  }
}

function* writeOutputs(
  { world }: Cluster,
  producer: Producer,
  reads: readonly Read[],
  isExact: boolean,
): Task<boolean> {
  const sources = reads.flatMap(({ partition, records }) => records.map(([offset]) => ({ partition, offset })))
  for (const source of sources)
    if (!(yield* producer.produce(world.pick(outputs), 1, isExact ? source : undefined))) return false
  return true
}

/** Several batches are under way at once. Whether all were acknowledged. */
function* sendBatches({ world }: Cluster, producer: Producer, count: number): Task<boolean> {
  const batches = Array.from({ length: count }, () => producer.produce(world.pick(partitions), 1 + world.below(3)))
  return (yield* together(world, batches)).every(Boolean)
}

function sendOffset(
  { world }: Cluster,
  producer: Producer,
  group: Group,
  position: Position,
  membership: Membership | undefined,
): Task<boolean> {
  const request = { f: "send-offsets", group: group.name, ...position }
  return producer.persist(request, (transaction) => commitOffset(world, group, position, membership, transaction))
}
