import type { Chance } from "./chance.ts"
import type { SmallHistory } from "./history.ts"
import type { Fields } from "./operations.ts"

type Shown = readonly [offset: number, value: string, epoch?: number]

/** A history with one change. It may still be possible. */
export function altered({ config, events }: SmallHistory, chance: Chance): SmallHistory {
  const { below, oneIn, oneOf } = chance
  const settings = Object.keys(config)
  if (settings.length > 0 && oneIn(8)) return { config: { ...config, [oneOf(settings)]: false }, events }
  const at = below(events.length)
  const event = events[at] as Fields
  if (oneIn(12)) return { config, events: events.filter(({ op }) => op !== event.op) }
  if (oneIn(8)) return { config, events: shortened(events, event.op, oneIn(2)) }
  const changes = events.flatMap((one, index) =>
    changesOf(one, chance).map((to) => events.with(index, { ...one, ...to })),
  )
  return { config, events: oneOf(changes) ?? events }
}

/** An operation is answered as soon as it is sent, or sent just before its response. */
function shortened(events: readonly Fields[], op: unknown, isEarly: boolean): readonly Fields[] {
  const own = events.filter((one) => one.op === op)
  const kept = own.at(isEarly ? 0 : -1)
  return events.flatMap((one) => (one === kept ? own : own.includes(one) ? [] : [one]))
}

function changesOf(event: Fields, chance: Chance): readonly Fields[] {
  const { type, acks, producer, records, topics } = event
  const near = (number: unknown): number => Math.abs(Number(number) + chance.oneOf([-2, -1, -1, 1, 1, 2]))
  const numbers = ["offset", "highWatermark", "sequence"].filter((name) => name in event)
  const leader = { partition: 0, leader: chance.below(3), epoch: chance.below(2) }
  return [
    ...numbers.map((name) => ({ [name]: near(event[name]) })),
    type !== "invoke" &&
      (type === "ok" ? { type: "fail", error: "MESSAGE_TOO_LARGE" } : { type: "ok", error: undefined }),
    type === "fail" && { error: "DUPLICATE_SEQUENCE_NUMBER" },
    acks !== undefined && acks !== "all" && { acks: "all" },
    producer !== undefined && { producer: { ...producer, epoch: chance.below(3) } },
    event.f === "fetch" && chance.oneIn(2) && { final: true },
    topics !== undefined && { topics: [{ name: "t", partitions: [leader] }] },
    ...(records === undefined ? [] : otherRecords(records as Shown[], chance).map((other) => ({ records: other }))),
  ].filter((one) => one !== false)
}

function otherRecords(records: readonly Shown[], { below }: Chance): readonly (readonly Shown[])[] {
  const value = `r${1 + below(5)}`
  const longer = [...records, [(records.at(-1)?.[0] ?? -1) + 1, value] as const]
  const at = below(records.length)
  const other = below(records.length)
  const one = records[at]
  const two = records[other]
  if (one === undefined || two === undefined) return [longer]
  return [
    longer,
    records.slice(0, at),
    records.toSpliced(at, 1),
    records.toSpliced(at, 1).map(([offset, ...rest], index) => [index < at ? offset : offset - 1, ...rest]),
    records.with(at, [one[0], value]),
    records.with(at, [one[0], one[1], below(3)]),
    records.with(at, [one[0], two[1]]).with(other, [two[0], one[1]]),
  ]
}
