import { expect, test } from "vitest"
import { InconclusiveRoundError } from "./errors.ts"
import { type SettleCandidate, SettleDetector } from "./settle-detector.ts"

/** A finder with a clock that only its own waits move. */
function setUp() {
  const time = { now: 0 }
  const sleep = async (ms: number): Promise<void> => {
    time.now += ms
  }
  const finder = new SettleDetector({ stuckMs: 10_000, giveUpMs: 60_000 }, { now: () => time.now, sleep })
  const seen = (text: string, unfinished: readonly string[] = [], flush = (): boolean => true): SettleCandidate => ({
    text,
    unfinished,
    flush: () => sleep(50).then(flush),
  })
  return { time, finder, seen }
}

test("a state that looks finished is no rest while a change waits in a queue", async () => {
  const { time, finder, seen } = setUp()
  const queue = ["old", "new"]
  const flush = (): boolean => {
    if (queue.length > 1) queue.shift()
    return true
  }

  const rest = await finder.find(async () => seen(queue[0] ?? "", [], flush))

  expect([rest.text, time.now]).toEqual(["new", 100])
})

test("a round waits for unfinished work, although nothing changes for seconds", async () => {
  const { time, finder, seen } = setUp()

  const rest = await finder.find(async () =>
    time.now < 9000 ? seen("small ISR", ["a follower lags"]) : seen("full ISR"),
  )

  expect([rest.text, finder.stuck]).toEqual(["full ISR", []])
})

test("work that is stuck costs its wait only once", async () => {
  const { time, finder, seen } = setUp()
  const look = async (): Promise<SettleCandidate> => seen("small ISR", ["a follower lags"])

  await finder.find(look)
  const first = time.now
  await finder.find(look)

  expect(first).toBeGreaterThan(10_000)
  expect([time.now - first, finder.stuck]).toEqual([50, ["a follower lags"]])
})

test.each([
  ["a broker stays unknown", "broker 2 is missing", () => "broker 2 is missing"],
  ["the state keeps changing", "keeps changing", (seen, now) => seen(`${now}`)],
  ["a server never empties its queue", "does not keep up", (seen) => seen("same", [], () => false)],
  ["work is left on a server that hangs", "a follower lags", (seen) => seen("same", ["a follower lags"], () => false)],
] satisfies [string, string, (seen: ReturnType<typeof setUp>["seen"], now: number) => SettleCandidate | string][])(
  "there is no view if %s",
  async (_, reason, look) => {
    const { time, finder, seen } = setUp()

    const error = await finder.find(async () => look(seen, time.now)).catch((thrown) => thrown)

    expect(error).toBeInstanceOf(InconclusiveRoundError)
    expect(error).toMatchObject({ kind: "restless", message: expect.stringContaining(reason) })
  },
)
