import { newRandom, type SeededRandom } from "../../../src/support/seeded-random.ts"
import type { ZooKeeperEvent } from "./zookeeper-history.ts"

/** Makes a history wrong in one place. Returns nothing where it has no such place. */
export type Alteration = (events: readonly ZooKeeperEvent[], seed: number) => readonly ZooKeeperEvent[] | undefined

interface Operation {
  readonly request: ZooKeeperEvent
  readonly answer: ZooKeeperEvent
  readonly at: number
}

/** The operations that have a response. Every process has one request at a time. */
function operationsIn(events: readonly ZooKeeperEvent[]): readonly Operation[] {
  const open = new Map<unknown, ZooKeeperEvent>()
  return events.flatMap((answer, at) => {
    const { process, type } = answer
    if (type === "invoke") open.set(process, answer)
    const request = open.get(process)
    return request !== undefined && (type === "ok" || type === "fail") ? [{ request, answer, at }] : []
  })
}

function pick<T>(random: SeededRandom, some: readonly T[]): T | undefined {
  return some[random.below(Math.max(some.length, 1))]
}

/** Replaces the response to an operation that fits. */
const altering =
  (
    fits: (operation: Operation, all: readonly Operation[]) => boolean,
    change: (operation: Operation, all: readonly Operation[]) => ZooKeeperEvent,
  ): Alteration =>
  (events, seed) => {
    const all = operationsIn(events)
    const chosen = pick(
      newRandom(seed),
      all.filter((one) => fits(one, all)),
    )
    return chosen && events.with(chosen.at, change(chosen, all))
  }

/** What the node had before this data, if somebody had read or written that. */
function olderData({ request, answer, at }: Operation, all: readonly Operation[]): ZooKeeperEvent | undefined {
  const known = all.filter((one) => one.at < at && one.request.path === request.path && one.answer.type === "ok")
  const values = known.map((one) => ({
    value: one.request.value ?? one.answer.value,
    version: one.answer.version,
  }))
  const found = values.findLastIndex(({ value }) => value === answer.value)
  return values.slice(0, found).findLast(({ value }) => value !== undefined && value !== answer.value)
}

const isRefused = ({ request, answer }: Operation): boolean =>
  answer.type === "fail" && (request.f === "create" || request.f === "delete")

const isDone = ({ request, answer }: Operation): boolean =>
  answer.type === "ok" && (request.f === "create" || request.f === "set" || request.f === "delete")

/** Changes the events of watches, of which one is chosen. */
const alteringWatch =
  (change: (event: ZooKeeperEvent) => readonly ZooKeeperEvent[]): Alteration =>
  (events, seed) => {
    const places = events.flatMap(({ type, process }, at) => {
      const isSeen = events.slice(at).some((event) => event.process === process && event.type === "ok")
      return type === "event" && isSeen ? [at] : []
    })
    const chosen = pick(newRandom(seed), places)
    return chosen === undefined ? undefined : events.toSpliced(chosen, 1, ...change(events[chosen] as ZooKeeperEvent))
  }

/** Ways to make a history of ZooKeeper wrong, which a judge must notice. */
export const alterations: Readonly<Record<string, Alteration>> = {
  "a read shows an older value": altering(
    (one, all) => one.answer.value !== undefined && olderData(one, all) !== undefined,
    (one, all) => ({ ...one.answer, ...olderData(one, all) }),
  ),
  "a refused write is reported as done": altering(isRefused, ({ request, answer: { error, ...answer } }) => ({
    ...answer,
    type: "ok",
    ...(request.f === "create" && { version: 0 }),
  })),
  "a write that was done is reported as refused": altering(isDone, ({ request, answer: { version, ...answer } }) => ({
    ...answer,
    type: "fail",
    error: request.f === "create" ? "NodeExists" : "NoNode",
  })),
  "an acknowledged write is dropped": altering(
    (one, all) => one.request.final === true && one.answer.value !== undefined && olderData(one, all) !== undefined,
    (one, all) => ({ ...one.answer, ...olderData(one, all) }),
  ),
  "the event of a watch is missing": alteringWatch(() => []),
  "the event of a watch comes twice": alteringWatch((event) => [event, event]),
}
