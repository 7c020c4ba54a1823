import { expect, test } from "vitest"
import { action, type Model, type Step } from "../../model.ts"
import { always } from "../../property.ts"
import { newRetimer } from "../sample-timings.ts"
import type { EventScript } from "./retime.ts"

interface Server {
  readonly isUp: boolean
  readonly isFenced: boolean
  /** How far a request has come. It is done at 4. */
  readonly progress: number
  readonly seen: readonly string[]
}

const define = (
  name: string,
  kind: "protocol" | "fault" | "healing",
  guard: (state: Server) => boolean,
  change: (state: Server) => Partial<Server>,
) => action<Server>(name, { kind, guard, effect: (draft) => void Object.assign(draft, change(draft)) })

const model: Model<Server> = {
  name: "server",
  initial: { isUp: true, isFenced: false, progress: 0, seen: [] },
  actions: [
    define(
      "Work",
      "protocol",
      ({ progress }) => progress < 4,
      ({ progress }) => ({ progress: progress + 1 }),
    ),
    define(
      "Fence",
      "protocol",
      ({ isUp, isFenced }) => !isUp && !isFenced,
      () => ({ isFenced: true }),
    ),
    define(
      "Crash",
      "fault",
      ({ isUp }) => isUp,
      ({ progress }) => ({ isUp: false, seen: [`crash at ${progress}`] }),
    ),
    define(
      "Interrupt",
      "fault",
      ({ progress }) => progress === 2,
      () => ({}),
    ),
    define(
      "Restart",
      "healing",
      ({ isUp }) => !isUp,
      ({ isFenced, progress }) => ({
        isUp: true,
        seen: [`restart at ${progress}, ${isFenced ? "fenced" : "undetected"}`],
      }),
    ),
  ],
}

const eventsOf = (...names: readonly string[]): readonly Step[] => names.map((name) => ({ action: name, choice: {} }))

function tryTimings(script: EventScript, forbidden = "nothing") {
  const property = always<Server>({
    name: "p",
    says: "p",
    broken: ({ seen }) => (seen.includes(forbidden) ? {} : null),
  })
  const retimer = newRetimer(model, [property])
  return Array.from({ length: 100 }, (_, seed) => retimer.run(script, seed))
}

test.each(["crash at 0", "crash at 2", "crash at 4", "restart at 4, fenced", "restart at 4, undetected"])(
  "some timings have a %s, and others do not",
  (moment) => {
    const timings = tryTimings({ events: eventsOf("Crash", "Restart") }, moment)
    expect(new Set(timings.map(({ violation }) => violation === undefined)).size).toBe(2)
  },
)

test("an event that is possible for one moment is not missed, and one that never is gets left out", () => {
  const timings = tryTimings({ events: eventsOf("Interrupt", "Restart", "Crash") })
  expect(new Set(timings.map(({ impossible }) => impossible.map((step) => step.action).join()))).toEqual(
    new Set(["Restart"]),
  )
})

test("a timing counts as settled only if each event met a system at rest", () => {
  const timings = tryTimings({ events: eventsOf("Crash", "Restart") }, "restart at 4, fenced")
  const settled = timings.filter(({ isSettled }) => isSettled)
  expect(settled.length).toBeGreaterThan(0)
  expect(settled.filter(({ violation }) => violation === undefined)).toEqual([])
})
