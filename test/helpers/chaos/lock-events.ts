import { type LockEventData, type LockEvents, noLockEvents } from "../../../tools/chaos/locks/judge/events.ts"

export type Line = {
  [Kind in keyof LockEventData]: readonly [at: number, Kind, LockEventData[Kind]]
}[keyof LockEventData]

/** The events of a run of the instances A and B, without a fault at the start. */
export function lockEvents(...parts: readonly (readonly Line[])[]): LockEvents {
  const events = noLockEvents()
  const lines: Line[] = [
    [0, "start", { instance: "A" }],
    [0, "start", { instance: "B" }],
    [0, "faultsEnded", {}],
    ...parts.flat(),
  ]
  for (const [number, [at, kind, data]] of lines.sort(([one], [other]) => one - other).entries())
    events[kind].push({ ...data, at, number } as never)
  return events
}

/** Five reports a second. */
export const leads = (instance: string, from: number, to = from, token?: bigint): Line[] =>
  Array.from({ length: Math.round(5 * (to - from)) + 1 }, (_, index) => [
    from + index / 5,
    "report",
    { instance, token },
  ])

const node =
  (isOwned: boolean) =>
  (instance: string, at: number, session = "1"): Line[] => [
    [at, "node", { instance, session, path: `/${instance}`, isOwned }],
  ]
export const claims = node(true)
export const releases = node(false)

export const expires = (instance: string, at: number): Line[] => [
  [at, "sessionEnd", { instance }],
  ...releases(instance, at),
]

export const fault = (from: number, to = from): Line[] => [
  [from, "fault", { fault: { kind: "pause" }, message: "", lanes: [] }],
  [to, "recovery", { of: 0 }],
  [to, "faultsEnded", {}],
]

export const sends = (
  instance: string,
  at: number,
  api: string,
  more: Partial<LockEventData["request"]> = {},
): Line[] => [[at, "request", { instance, slot: instance === "A" ? 1 : 2, hasLed: false, api, path: "/lock", ...more }]]
