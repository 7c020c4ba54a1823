import { cached } from "../../../../support/collections.ts"
import type { Place } from "../../checker.ts"
import type { Line } from "../../read/line.ts"
import type { KafkaEvent, ShownRecord } from "../events.ts"
import type { Position, Read, Transaction } from "./facts.ts"
import { type Cluster, firmLog, type Partition, partitionOf } from "./partition.ts"
import { shown } from "./reads.ts"

/** The event by which a group gave a partition. */
interface Given {
  readonly group: string | undefined
  readonly by: Place
  /** The line at which some member first heard of this generation, or of a later one. Its coordinator has all earlier commits. */
  readonly formedAt: number
  /** The position of a consumer that had the partition already. */
  readonly kept: number | undefined
}

/** A partition that a consumer has. */
interface Held {
  position: Position | undefined
  /** Until the consumer has a position. */
  given: Given | undefined
  readonly group?: string | undefined
}

interface Idle extends Read {
  /** The poll succeeded, and its recorder goes on until nothing more comes. */
  readonly isSure: boolean
}

/** A consumer that ends the history with a final poll that brings nothing. */
export interface Stop extends Idle, Pick<Held, "position" | "given" | "group"> {
  readonly partition: string
}

interface Consumer {
  /** Whether a group may move its partitions at any time. Then it holds only those that an event gave it. */
  isInGroup: boolean
  held: Map<string, Held>
  /** Its last poll, if that was a final one which brought nothing, and it has got no partition or position since. */
  idle?: Idle | undefined
}

/** The first records that a consumer gets of a partition, without a seek before. */
export interface Start extends Read {
  readonly partition: Partition
  readonly offset: number
  readonly given: Held["given"]
  /** No consumer can have committed more than this, since none had come further. Unknown where lines may be late. */
  readonly reached: number | undefined
  /** Its group had an offset, so `reset` does not matter. */
  isJudged?: true
}

/** One of the last polls, with what its consumer held when it was sent. */
export interface LastPoll {
  readonly by: Place
  readonly positions: readonly (readonly [partition: string, next: number | undefined])[]
}

/** Follows the positions of consumers. */
export function newConsumers(cluster: Cluster) {
  const consumers = new Map<string, Consumer>()
  const generations = new Map<string | undefined, { readonly generation: number; readonly line: number }[]>()
  const closed: Stop[] = []
  const starts: Start[] = []
  /** By the line of the request: the last polls that have brought nothing, and the transactions that polls precede. */
  const fruitless = new Map<number, LastPoll>()
  const preceded = new Map<number, Transaction>()

  /** By partition and group: the offset after the last record that a member has got. */
  const progress = new Map<string, number>()

  function consumerOf(process: string): Consumer {
    return cached(consumers, process, () => ({ isInGroup: false, held: new Map() }))
  }

  const stopsOf = ({ held, idle }: Consumer): readonly Stop[] =>
    idle === undefined ? [] : [...held].map(([partition, one]) => ({ ...one, ...idle, partition }))

  function formedAt(group: string | undefined, generation: number | undefined, line: number): number {
    if (generation === undefined || generation < 0) return line
    const rises = cached(generations, group, () => [])
    if (generation > (rises.at(-1)?.generation ?? -1)) rises.push({ generation, line })
    return rises[rises.findLastIndex((one) => one.generation < generation) + 1]?.line ?? line
  }

  function heldBy({ isInGroup, held }: Consumer, name: string): Held | undefined {
    if (!isInGroup && !held.has(name)) held.set(name, { position: undefined, given: undefined })
    return held.get(name)
  }

  function joins(consumer: Consumer): void {
    if (!consumer.isInGroup) consumer.held.clear()
    consumer.isInGroup = true
    consumer.idle = undefined
  }

  /** After a poll whose records nobody knows. A member of a group may have got any partition meanwhile. */
  function losePositions({ held, isInGroup }: Consumer): void {
    for (const name of isInGroup ? cluster.partitions.keys() : held.keys())
      partitionOf(cluster, name).jumpedTo = Number.POSITIVE_INFINITY
    for (const name of held.keys()) held.set(name, { position: undefined, given: undefined })
  }

  function polledIn(
    name: string,
    held: Held | undefined,
    records: readonly ShownRecord[],
    read: Read,
    { moves, isPrompt }: { readonly moves: boolean; readonly isPrompt: boolean },
  ) {
    const partition = partitionOf(cluster, name)
    const log = firmLog(cluster, partition)
    const position = log && held?.position
    const [offset] = records[0] as ShownRecord
    const [last] = records.at(-1) as ShownRecord
    if (held?.position === undefined) {
      const reached = Math.max((partition.polledTo?.offset ?? -1) + 1, partition.jumpedTo)
      starts.push({ ...read, partition, offset, given: held?.given, reached: isPrompt && held ? reached : undefined })
    }
    if (last > (partition.polledTo?.offset ?? -1)) partition.polledTo = { offset: last, by: read.by }
    if (held?.group !== undefined)
      progress.set(`${name} ${held.group}`, Math.max(last + 1, progress.get(`${name} ${held.group}`) ?? 0))
    if (held === undefined) cluster.notes.count("pollsInGroups")
    if (position !== undefined && offset < position.next) {
      const matters = [position.by, read.by]
      const allowed = `records from offset ${position.next} on`
      cluster.blames.add({
        property: "polls-go-forward",
        anomaly: "nonmonotonic-poll",
        part: name,
        offset,
        matters,
        allowed,
      })
    }
    if (held !== undefined && moves) held.position = log && { next: last + 1, by: read.by, after: "poll" }
    return shown(cluster, partition, log, records, read, position)
  }

  return {
    starts,
    lastPolls: (): readonly LastPoll[] => [...fruitless.values()],
    stops: (): readonly Stop[] => [...closed, ...[...consumers.values()].flatMap(stopsOf)],
    progressOf: ({ partition, group }: Stop): number => progress.get(`${partition} ${group}`) ?? 0,

    subscribes: ({ process }: KafkaEvent): void => joins(consumerOf(process)),
    assigned({ process, partitions = [] }: KafkaEvent, { type }: KafkaEvent): void {
      if (type === "fail") return
      const consumer = consumerOf(process)
      consumer.idle = undefined
      const { held, isInGroup } = consumer
      const kept = (name: string): Held => ({
        position: isInGroup ? undefined : held.get(name)?.position,
        given: undefined,
      })
      consumer.held = new Map(partitions.map((name) => [name, kept(name)]))
      consumer.isInGroup = isInGroup && type === "info"
      if (consumer.isInGroup) consumer.held.clear()
    },
    notified({ number, event: { process, f, group, generation, partitions = [] } }: Line<KafkaEvent>): void {
      const consumer = consumerOf(process)
      if (f === "assigned") joins(consumer)
      // A consumer that closes gives up its partitions, but must still have read them to the end.
      else if (f === "revoked")
        closed.push(...stopsOf(consumer).filter(({ partition }) => partitions.includes(partition)))
      for (const name of partitions)
        if (f === "assigned")
          consumer.held.set(name, {
            position: undefined,
            group,
            given: {
              group,
              by: [number],
              formedAt: formedAt(group, generation, number),
              kept: consumer.held.get(name)?.position?.next,
            },
          })
        else consumer.held.delete(name)
    },
    sought({ process, partition: name, offset, at }: KafkaEvent, { type }: KafkaEvent, by: Place): void {
      if (type === "fail") return
      const partition = partitionOf(cluster, name as string)
      const next = offset ?? (at === "earliest" ? 0 : undefined)
      partition.jumpedTo = Math.max(partition.jumpedTo, next ?? Number.POSITIVE_INFINITY)
      const held = heldBy(consumerOf(process), partition.name)
      if (held === undefined) return
      const after = offset === undefined ? "earliest" : "seek"
      held.position = type === "ok" && next !== undefined ? { next, by, after } : undefined
      held.given = undefined
      consumerOf(process).idle = undefined
    },
    polls({ number, event }: Line<KafkaEvent>, transaction: Transaction | undefined): void {
      if (event.beforeCommit === true && transaction !== undefined) preceded.set(number, transaction)
      if (event.final !== true) return
      const positions = [...consumerOf(event.process).held].map(([name, one]) => [name, one.position?.next] as const)
      fruitless.set(number, { by: [number], positions })
    },
    polled(
      { process, beforeCommit, isolation = cluster.settings.isolation }: KafkaEvent,
      { type, polled }: KafkaEvent,
      by: Place,
    ): void {
      const consumer = consumerOf(process)
      const all = Object.entries(polled ?? {}).filter(([, records]) => records.length > 0)
      for (const [name, records] of all) {
        const entries = polledIn(
          name,
          heldBy(consumer, name),
          records,
          { by, isolation, isPoll: true },
          { moves: type === "ok", isPrompt: beforeCommit !== true },
        )
        if (isolation === "read_committed") preceded.get(by[0])?.reads.push({ part: name, by, entries })
      }
      if (polled === undefined && type === "ok") cluster.notes.count("withoutRecords")
      if (polled === undefined && type !== "fail") losePositions(consumer)
      const last = fruitless.get(by[0])
      if (all.length > 0 || (type === "ok" && polled === undefined)) fruitless.delete(by[0])
      else if (last !== undefined) fruitless.set(by[0], { ...last, by })
      consumer.idle = fruitless.has(by[0])
        ? { by, isolation, isPoll: true, isSure: type === "ok" && beforeCommit !== true }
        : undefined
      preceded.delete(by[0])
    },
  }
}

export type Consumers = ReturnType<typeof newConsumers>
