import { type ExhaustiveReport, exhaustive } from "../../../src/engine/index.ts"
import { zab, zabConfig } from "../../../src/model/published/zab/index.ts"
import { zabProperties } from "./index.ts"
import type { ZabFigures } from "./tlc.ts"

/** Searches all states within the bounds of a row, and checks every promise. */
export function searchedAs({ bounds, symmetry }: ZabFigures): ExhaustiveReport {
  const [servers, maxTransactions, maxTimeouts, maxRestarts] = bounds
  const config = zabConfig.parse({ servers, maxTransactions, maxTimeouts, maxRestarts })
  return exhaustive(zab(config), zabProperties, { symmetry })
}

/** The figures that TLC and our search should agree on. */
export const figuresOf = ({ distinct, depth, generated, once = generated }: ZabFigures) => ({
  verdict: "holds",
  states: { distinct, generated: once },
  depth,
})

/** Rows with up to this many states run in the unit tests. `npm run test:engines` searches all rows. */
export const smallStates = 100_000
