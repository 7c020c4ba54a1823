import { newRandom, type SeededRandom } from "../../../src/support/seeded-random.ts"
import type { ZooKeeperEvent } from "./zookeeper-history.ts"
import { sessionId } from "./zookeeper-log.ts"

type Change = (event: ZooKeeperEvent, random: SeededRandom) => readonly ZooKeeperEvent[] | undefined

const near = (number: unknown, { below }: SeededRandom): number =>
  Math.max(0, (number as number) + ([-2, -1, 1][below(3)] as number))

const inStat =
  (field: string, changed: (old: unknown, random: SeededRandom) => unknown): Change =>
  (event, random) => {
    const stat = event.stat as ZooKeeperEvent | undefined
    return stat && [{ ...event, stat: { ...stat, [field]: changed(stat[field], random) } }]
  }

const inField =
  (field: string, changed: (old: never, random: SeededRandom) => unknown): Change =>
  (event, random) =>
    event[field] === undefined || event.type === "event"
      ? undefined
      : [{ ...event, [field]: changed(event[field] as never, random) }]

const errors = ["NoNode", "NodeExists", "BadVersion", "NotEmpty"]

const changes: readonly Change[] = [
  inField("value", (old: string, random) => `v${near(Number.parseInt(old.slice(1), 10) || 0, random)}`),
  inField("version", near),
  inField("exists", (old: boolean) => !old),
  inField("children", (old: readonly string[]) => (old.length > 0 ? old.slice(1) : ["a"])),
  inField("path", (old: string, random) =>
    old.replace(/\d{10}$/, (digits) => `${near(Number(digits), random)}`.padStart(10, "0")),
  ),
  inField("error", (_, { below }) => errors[below(errors.length)]),
  inStat("cversion", near),
  inStat("numChildren", near),
  inStat("ephemeralOwner", (old) => (old === 0 ? old : sessionId(0))),
  ({ error, ...event }) => (event.type === "fail" ? [{ ...event, type: "ok" }] : undefined),
  ({ process, op, type, session }) =>
    type === "ok" && !session ? [{ process, op, type: "fail", error: "NoNode" }] : undefined,
  (event, { below }) => (event.f === "watch" ? [[], [event, event]][below(2)] : undefined),
]

/** A history in which one response or one event says something else. It may still be possible. */
export function withAlteredResponse(events: readonly ZooKeeperEvent[], seed: number): readonly ZooKeeperEvent[] {
  const random = newRandom(seed)
  for (let tries = 0; tries < 100; tries += 1) {
    const at = 1 + random.below(events.length - 1)
    const event = events[at] as ZooKeeperEvent
    const changed =
      event.type === "invoke" || event.type === "info"
        ? undefined
        : changes[random.below(changes.length)]?.(event, random)
    if (changed !== undefined) return events.toSpliced(at, 1, ...changed)
  }
  return events
}
