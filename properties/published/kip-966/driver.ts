import { type ExhaustiveReport, exhaustive } from "../../../src/engine/index.ts"
import { kip966, kip966Config } from "../../../src/model/published/kip-966/index.ts"
import { kip966Properties } from "./index.ts"
import type { Kip966Figures } from "./tlc.ts"

/** Searches all states within the bounds of a row, and checks every promise. */
export function searchedAs({ bounds }: Kip966Figures): ExhaustiveReport {
  const config = kip966Config.parse(bounds)
  return exhaustive(kip966(config), kip966Properties(config))
}

/** The figures that TLC and our search should agree on. */
export const figuresOf = ({ distinct, depth, generated, once = generated }: Kip966Figures) => ({
  verdict: "holds",
  states: { distinct, generated: once },
  depth,
})

/** Of rows with up to this many states, the unit tests search a part. `npm run test:engines` searches all rows. */
export const smallStates = 15_000
