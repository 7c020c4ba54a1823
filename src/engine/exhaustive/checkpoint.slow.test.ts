import { describe, expect, test } from "vitest"
import { loaderOf, newMemoryCheckpoint } from "../../../test/helpers/memory-checkpoint.ts"
import { everyoneServed, oneToken, ring, tokenMadeAgain } from "../../../test/helpers/toys/ring.ts"
import { consistent, someoneCommits, twoPhase } from "../../../test/helpers/toys/two-phase.ts"
import { QuorateError } from "../../support/errors.ts"
import type { Model } from "../model.ts"
import { afterHealing, always, type Property } from "../property.ts"
import type { ExhaustiveReport } from "../report.ts"
import { type Checkpoint, readKnownStates } from "./checkpoint-header.ts"
import { exhaustive } from "./exhaustive.ts"
import type { ExhaustiveOptions } from "./options.ts"

/** Thrown during a save, as if the process had been killed. */
class Killed extends Error {}

/** The part of a report that does not depend on how the search went. */
function result({ learned: _learned, bytesPerState: _bytes, ...report }: ExhaustiveReport): object {
  return report
}

/** A place whose search is killed during this save. */
const killedPlace = (killedAt: number) =>
  newMemoryCheckpoint((save) => {
    if (save === killedAt) throw new Killed()
  })

function killed<S extends object>(model: Model<S>, properties: readonly Property<S>[], killedAt: number) {
  const place = killedPlace(killedAt)
  expect(() => exhaustive(model, properties, { checkpoint: place.checkpoint() })).toThrow(Killed)
  return place
}

describe("an interrupted search resumes where it was saved", () => {
  const model = twoPhase(6)
  const properties = [consistent, someoneCommits]
  const undisturbed = result(exhaustive(model, properties))

  test.each([5, 2, 11])("killed during save %i", (killedAt) => {
    const place = killed(model, properties, killedAt)
    const known = readKnownStates(loaderOf(place.bytes()))
    expect(known).toMatchObject({ model: "two-phase", isComplete: false, symmetry: false })
    expect(result(exhaustive(model, properties, { checkpoint: place.checkpoint() }))).toEqual(undisturbed)
    expect(readKnownStates(loaderOf(place.bytes()))).toMatchObject({ distinct: 50_816, isComplete: true })
  })

  test.each([3, 1, 8])("stopped after %i rounds, twice", (rounds) => {
    const place = newMemoryCheckpoint()
    const stopAfter = (): ExhaustiveOptions => {
      let calls = 0
      return { shouldStop: () => calls++ >= rounds, checkpoint: place.checkpoint() }
    }
    const stopped = exhaustive(model, properties, stopAfter())
    expect(stopped).toMatchObject({ verdict: "undecided", bounds: [{ bound: "stopped" }] })
    const again = exhaustive(model, properties, stopAfter())
    expect(again.states.distinct).toBeGreaterThan(stopped.states.distinct)
    expect(result(exhaustive(model, properties, { checkpoint: place.checkpoint() }))).toEqual(undisturbed)
  })

  test("a finished search returns its result at once", () => {
    const place = newMemoryCheckpoint()
    exhaustive(model, properties, { checkpoint: place.checkpoint() })
    let calls = 0
    const done = exhaustive(model, properties, { checkpoint: place.checkpoint(), onProgress: () => (calls += 1) })
    expect(result(done)).toEqual(undisturbed)
    expect([calls, done.learned.asked]).toEqual([0, expect.any(Number)])
  })
})

test("a resumed search finds a violation with the same trace and counts", () => {
  const model = twoPhase(6, "broken")
  const properties = [consistent, someoneCommits]
  const undisturbed = exhaustive(model, properties)
  const place = killed(model, properties, 4)
  expect(result(exhaustive(model, properties, { checkpoint: place.checkpoint() }))).toEqual(result(undisturbed))
})

test("with `all`, violations that were found before the save are reported", () => {
  const model = ring(4, "hasty")
  const properties: readonly Property<Parameters<typeof broken>[0]>[] = [oneToken, tokenMadeAgain, everyoneServed]
  function broken(state: (typeof model)["initial"]) {
    return Object.values(state.nodes).some(({ isAlive }) => isAlive) ? null : {}
  }
  const all = [...properties, always({ name: "someone-lives", says: "", broken })]
  const undisturbed = result(exhaustive(model, all, { all: true }))
  const place = killedPlace(6)
  expect(() => exhaustive(model, all, { all: true, checkpoint: place.checkpoint() })).toThrow(Killed)
  expect(result(exhaustive(model, all, { all: true, checkpoint: place.checkpoint() }))).toEqual(undisturbed)
})

describe("a saved search is rejected", () => {
  const model = twoPhase(4)
  const properties = [consistent]
  const place = newMemoryCheckpoint()
  exhaustive(model, properties, { checkpoint: place.checkpoint(), of: "4 managers" })

  const refuse = (
    bytes: Uint8Array,
    why: string,
    options: ExhaustiveOptions = {},
    changed: Model<never> = model as never,
  ) => {
    const load = loaderOf(bytes)
    const checkpoint: Checkpoint = { isDue: () => false, save: () => {}, load }
    const act = () =>
      exhaustive(changed as unknown as typeof model, properties, { of: "4 managers", ...options, checkpoint })
    expect(act).toThrow(expect.objectContaining({ code: "FILE", message: expect.stringContaining(why) }))
  }
  const another = "it belongs to another search"

  test("of another model, configuration or property", () => {
    refuse(place.bytes(), another, { of: "5 managers" })
    refuse(place.bytes(), another, { all: true })
    refuse(place.bytes(), another, {}, { ...model, name: "three-phase" } as never)
    refuse(place.bytes(), another, {}, { ...model, actions: model.actions.slice(1) } as never)
    const healing = afterHealing<(typeof model)["initial"]>({ name: "healed", says: "", broken: () => null })
    const checkpoint = { ...place.checkpoint(), save: () => {} }
    expect(() => exhaustive(model, [consistent, healing], { checkpoint, of: "4 managers" })).toThrow(another)
  })

  test("that is incomplete", () => {
    const { length } = place.bytes()
    refuse(new Uint8Array(0), "it does not begin like a saved search")
    refuse(place.bytes().slice(0, 10), "it does not begin like a saved search")
    for (const end of [18, 200, length >> 1, length - 4, length - 1])
      refuse(place.bytes().slice(0, end), "it ends too early")
  })

  test("that is not a saved search", () => {
    refuse(new TextEncoder().encode("a text that is long enough"), "it does not begin like a saved search")
  })

  test("that has a damaged byte, or the damage is small enough to continue", () => {
    const place = newMemoryCheckpoint()
    exhaustive(twoPhase(3), [consistent], { checkpoint: place.checkpoint(), maxStates: 150 })
    const continued = (at: number): string => {
      const bytes = place.bytes()
      bytes[at] = (bytes[at] ?? 0) ^ (1 << (at % 7))
      const checkpoint: Checkpoint = { isDue: () => false, save: () => {}, load: loaderOf(bytes) }
      try {
        return exhaustive(twoPhase(3), [consistent], { checkpoint }).engine
      } catch (error) {
        return error instanceof QuorateError ? error.code : String(error)
      }
    }
    const results = Array.from({ length: 150 }, (_, index) => continued((index * 48_271) % place.bytes().length))
    expect(new Set(results)).toEqual(new Set(["exhaustive", "FILE"]))
  })
})
