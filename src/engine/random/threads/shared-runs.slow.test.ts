import { describe, expect, test } from "vitest"
import { everyoneServed, oneToken, ring, tokenMadeAgain } from "../../../../test/helpers/toys/ring.ts"
import { always, type ExploreOptions, explore, type Model, type Property, strategies } from "../../index.ts"
import type { RunTally } from "../../report.ts"
import { newRunSetup } from "../run-setup.ts"
import { newBlockMaker } from "./run-blocks.ts"
import { RunBoard } from "./run-board.ts"
import type { RunCrew } from "./shared-runs.ts"

/** Other threads, played by this one. They claim blocks at fixed times, send the latest first, and lose every `loses`th. */
function playedCrew<S extends object>(model: Model<S>, properties: readonly Property<S>[], loses: number) {
  const sent: RunTally[] = []
  const counts = { calls: 0, blocks: 0, received: 0 }
  let work = (): void => {}
  const crew: RunCrew = {
    threads: () => 3,
    start(job) {
      const board = new RunBoard(job.memory)
      const setup = newRunSetup({ ...model }, properties, job.options)
      const makeBlock = newBlockMaker(
        setup,
        job,
        () => false,
        (tally) => sent.push(structuredClone(tally)),
      )
      work = () => {
        const block = board.claim()
        if (block !== undefined && ++counts.blocks % loses !== 0) makeBlock(block)
      }
    },
    receive() {
      const tally = ++counts.calls % 3 === 0 ? undefined : sent.pop()
      if (tally !== undefined) counts.received += 1
      return tally
    },
  }
  return { options: { crew, onProgress: () => work() }, counts }
}

const properties = [oneToken, everyoneServed, tokenMadeAgain]
const small = { runs: 150, depth: 20, extraRuns: 60, shrinkStatesMax: 300, certifyStatesMax: 300 }

const talliesOf = (model: ReturnType<typeof ring>, options: ExploreOptions, count: number): readonly RunTally[] =>
  Array.from({ length: count }, (_, at) => ({ index: at + 1, count })).flatMap(
    (shard) => explore({ ...model }, properties, { ...options, shard }).tally ?? [],
  )

describe.each(["none", "hasty", "forgetful"] as const)("a ring with the fault %s", (fault) => {
  const model = ring(4, fault)
  const variants = [
    ...strategies.map((strategy, seed) => ({ strategy, seed })),
    { statesSeenMax: 5 },
    { statesSeenMax: 150 },
  ]

  test.each(variants)("has the same report on threads and in shards: %o", (variant) => {
    const options = { ...small, ...variant }
    const alone = JSON.stringify(explore(model, properties, options))
    for (const loses of [3, 1_000]) {
      const played = playedCrew(model, properties, loses)
      expect(JSON.stringify(explore(model, properties, { ...options, ...played.options }))).toBe(alone)
      expect(played.counts.received).toBeGreaterThan(0)
    }
    const tallies = talliesOf(model, options, 7)
    expect(JSON.stringify(explore(model, properties, { ...options, tallies }))).toBe(alone)
    const shard = { index: 2, count: 7 }
    const onThreads = explore(model, properties, { ...options, shard, ...playedCrew(model, properties, 3).options })
    expect(onThreads.tally).toEqual(tallies[1])
  })
})

test.each(strategies)("threads make the same runs for another order of the actions: %s", (strategy) => {
  const model = ring(4, "hasty")
  const reversed = { ...model, actions: model.actions.toReversed() }
  const { options } = playedCrew(reversed, [oneToken], 3)
  const onThreads = explore(reversed, [oneToken], { ...small, strategy, ...options })
  expect(onThreads).toEqual(explore(model, [oneToken], { ...small, strategy }))
})

test("an error of the model is thrown on threads too", () => {
  const model = ring(4)
  const failing = always<typeof model.initial>({
    name: "failing",
    says: "It throws in a rare state",
    broken: ({ nodes }) => {
      if (nodes[4]?.hasToken && !nodes[2]?.isAlive && !nodes[3]?.isAlive) throw new Error("no luck")
      return null
    },
  })
  expect(() => explore(model, [failing], playedCrew(model, [failing], 1_000).options)).toThrow("no luck")
})

test("tallies that are missing, out of order or of another model are rejected", () => {
  const tallies = talliesOf(ring(4), small, 3)
  const merging = (some: readonly RunTally[]) => () => explore(ring(4), properties, { ...small, tallies: some })
  expect(merging(tallies.slice(0, 2))).toThrow("begins with run 100, found none")
  expect(merging(tallies.toReversed())).toThrow("begins with run 0, found runs 100 to 149")
  expect(merging(talliesOf(ring(4, "hasty"), small, 1))).toThrow("or shard, but not here")
})
