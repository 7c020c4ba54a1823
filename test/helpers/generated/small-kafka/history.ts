import type { Chance } from "./chance.ts"
import { append, newCluster } from "./cluster.ts"
import {
  deleteTopic,
  type Fields,
  fetch,
  latestOffset,
  metadata,
  type Operation,
  type OperationContext,
  produce,
} from "./operations.ts"
import { newBatches } from "./producers.ts"

/** A history of one partition. A response has the `op` of its request. */
export interface SmallHistory {
  readonly config: OperationContext["config"]
  readonly events: readonly Fields[]
}

/** What a few concurrent clients see of a correct cluster in which much goes wrong. */
export function smallHistory(chance: Chance): SmallHistory {
  const context = newScene(chance)
  const clients = newClients(chance)
  const impatience = chance.oneOf([4, 12, 40])
  for (const operation of workload(context)) {
    clients.send(operation)
    for (let steps = chance.below(7); steps > 0; steps -= 1) {
      if (chance.oneIn(impatience)) clients.giveUp()
      if (chance.oneIn(4)) disturb(context)
      clients.step()
    }
  }
  if (chance.oneIn(2)) clients.finish()
  if (chance.oneIn(4)) return { config: context.config, events: clients.events }
  // The last read begins after all others, and reaches the end. Requests that are still open may be written after it.
  const pages = Array.from({ length: chance.below(3) }, () => fetch(context, chance.below(2), chance.below(4), true))
  if (chance.oneIn(2)) context.cluster.commit()
  for (const page of pages) clients.complete(page)
  const start = chance.oneIn(4) ? chance.below(context.cluster.leader().highWatermark + 1) : 0
  clients.complete(fetch(context, start, Number.POSITIVE_INFINITY, true))
  if (chance.oneIn(4)) clients.finish()
  return { config: context.config, events: clients.events }
}

function newScene(chance: Chance): OperationContext {
  const settings = ["retries", "otherProducers", "gaps", "uncleanElection"].filter(() => chance.oneIn(7))
  const config = Object.fromEntries(settings.map((name) => [name, true]))
  const missing = chance.oneOf([0, 0, 1, 2])
  return {
    chance,
    cluster: newCluster(chance, config.uncleanElection === true),
    config: config.gaps ? { ...config, compaction: chance.oneIn(3) } : config,
    recordsOffset: () => chance.below(2) >= missing,
    recordsEpochs: chance.oneIn(3),
  }
}

/** Each setting multiplies the states of the model, so it leaves room for fewer records. */
function* workload(context: OperationContext): Iterable<Operation> {
  const { below, oneIn, oneOf } = context.chance
  const nextBatch = newBatches(context.chance)
  const acks = oneIn(2) ? ["all"] : ["all", "all", "1", "1", "0"]
  const [deletes, asksForLeaders] = [8, 8].map(oneIn)
  const most = 5 - Math.min(2, Object.values(context.config).filter(Boolean).length)
  for (let left = 2 + below(most - 1); left > 0; left -= 1) {
    yield produce(context, nextBatch(), oneOf(acks))
    if (oneIn(2)) yield fetch(context, oneOf([0, 0, 1, 2]), 1 + below(8))
    if (oneIn(6)) yield latestOffset(context)
    if (asksForLeaders) yield metadata(context)
    if (deletes && oneIn(3)) yield deleteTopic(context)
  }
}

function disturb({ chance, cluster, config }: OperationContext): void {
  // Another producer, such as an earlier run of the same test, may use the same values.
  const value = `${chance.oneIn(4) ? "r" : "other"}${cluster.leader().log.length}`
  const drawn = chance.below(9)
  if (drawn < 3) cluster.elect()
  else if (drawn < 5 && config.gaps) append(cluster.leader(), { values: [] })
  else if (drawn < 7 && config.otherProducers) append(cluster.leader(), { values: [value] })
  else cluster.commit()
}

/** Runs operations side by side. One that its client gave up continues in the cluster. */
function newClients({ oneOf }: Chance) {
  const events: Fields[] = []
  const running = new Set<Operation>()
  const open = new Map<Operation, Fields>()

  function send(operation: Operation): void {
    const ids = { process: events.length % 3, op: events.length }
    events.push({ ...ids, type: "invoke", ...operation.request })
    running.add(operation)
    open.set(operation, ids)
  }

  function answer(operation: Operation, fields: Fields): void {
    if (open.has(operation)) events.push({ ...open.get(operation), ...fields })
    open.delete(operation)
  }

  function step(operation: Operation | undefined = oneOf([...running])): void {
    const next = operation?.course.next()
    if (!next?.done) return
    running.delete(operation)
    answer(operation, next.value)
  }

  return {
    events,
    send,
    step,
    giveUp: (): void => answer(oneOf([...open.keys()]), { type: "info" }),
    complete(operation: Operation): void {
      send(operation)
      while (running.has(operation)) step(operation)
    },
    finish(): void {
      while (running.size > 0) step()
    },
  }
}
