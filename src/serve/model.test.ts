import fc from "fast-check"
import { expect, test } from "vitest"
import { isThorough } from "../../test/thorough.ts"
import { frozen } from "../engine/data.ts"
import { changed } from "../engine/draft/index.ts"
import { kraftActions } from "../model/kraft/actions/index.ts"
import { TransactionIndex } from "../model/open/transaction-index.ts"
import type { Entries } from "../model/transactions/entries.ts"
import { lastStableOffset, writesIn } from "../model/transactions/partition/stable-offset.ts"
import { QuorateError } from "../support/errors.ts"
import type { Server } from "./server.ts"
import { startServer } from "./start.ts"
import { fireTimers } from "./timers.ts"

const broker = fc.integer({ min: 1, max: 3 })
const event = fc.oneof(
  broker,
  fc
    .tuple(
      fc.constantFrom(
        "crash",
        "stop",
        "restart",
        "restart",
        "hold",
        "release",
        "expire-broker",
        "move orders-0",
        "move groups",
        "cut 1",
      ),
      broker,
    )
    .map((words) => words.join(" ")),
  fc.constantFrom("heal", "time", "cut 1 controller", "cut 2 controller"),
)

/** Lets each step run on a draft too, as in a search. */
function compareWithDrafts({ driver: { open } }: Server) {
  for (const action of open.actions.values()) {
    const { effect } = action
    action.effect = (state, choice) => {
      const expected = changed(frozen(JSON.parse(JSON.stringify(state))), (draft) => effect(draft, choice))
      effect(state, choice)
      expect(JSON.stringify({ ...state, budgets: 0 }), action.name).toBe(JSON.stringify({ ...expected, budgets: 0 }))
    }
  }
}

/** A number is a write at that broker. */
async function play(events: readonly (string | number)[], prepare?: (server: Server) => void) {
  const { cluster, server } = await startServer({ topics: { orders: 1 } })
  await cluster.stop()
  prepare?.(server)
  const { driver } = server
  const acknowledged = new Map<number, number>()
  for (const [value, one] of [...events, "heal", "restart 1", "restart 2", "restart 3", "time"].entries()) {
    try {
      if (typeof one === "number")
        void driver
          .produce(one, { kind: "Produce", partition: "orders-0", value, more: [value], acks: "all" })
          .then((offset) => typeof offset === "number" && acknowledged.set(value, offset))
      else if (one === "time") fireTimers(server, () => true)
      else cluster.run(one)
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error
    }
    driver.settle()
    if (driver.replication.heldBack.size > 0) continue
    const left = kraftActions(driver.open.kraft, {}, driver.controllers).filter(
      ({ kind, name, choices, guard }) =>
        kind === "protocol" &&
        !/^(Checkpoint|ShrinkIsr|RequestMetadata)/.test(name) &&
        (choices as unknown[]).some((choice) => guard(driver.open.state, choice)),
    )
    expect(
      left.map(({ name }) => name),
      `after ${one}`,
    ).toEqual([])
  }
  await new Promise(setImmediate)
  for (const id of driver.brokers)
    for (const [value, offset] of acknowledged) expect(driver.replica(id, "orders-0")?.log[offset]?.value).toBe(value)
  expect(cluster.status().partitions["orders-0"]?.isr).toHaveLength(3)
}

const events = fc.array(event, { maxLength: 30, size: "max" })

test("the driver leaves no step of the model untaken, and acknowledged records survive its faults", () =>
  fc.assert(
    fc.asyncProperty(events, (drawn) => play(drawn)),
    { seed: 1, numRuns: isThorough ? 500 : 10 },
  ))

test("a step in place gives the same state as on a draft", () =>
  fc.assert(
    fc.asyncProperty(events, (drawn) => play(drawn, compareWithDrafts)),
    { seed: 1, numRuns: isThorough ? 30 : 1 },
  ))

test("the index of transactions agrees with the model's reading of the whole log", () => {
  const entry = fc
    .tuple(fc.nat(2), fc.constantFrom("record", "record", "commit", "abort"))
    .map(([producerId, result]) => ({
      content: result === "record" ? { producerId, transaction: 1 } : { producerId, kind: "marker", result },
    }))
  const property = fc.property(fc.array(entry, { minLength: 12 }), fc.array(fc.nat(12)), (drawn, marks) => {
    const [entries, index] = [drawn as unknown as Entries, new TransactionIndex()]
    for (const highWatermark of marks) {
      expect(index.advance(entries, highWatermark).lastStableOffset).toBe(
        lastStableOffset({ entries, highWatermark, leaderEpoch: 0 }),
      )
      for (const { offset, written, closed } of writesIn(entries, highWatermark))
        expect(
          index.abortedBetween(offset, offset + 1).some(({ producerId }) => producerId === written.producerId),
        ).toBe(closed?.result === "abort")
    }
  })
  fc.assert(property, { seed: 1 })
})
