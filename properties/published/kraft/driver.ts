import { type ExhaustiveReport, exhaustive } from "../../../src/engine/index.ts"
import { kraft, kraftConfig } from "../../../src/model/published/kraft/index.ts"
import { kraftProperties } from "./index.ts"
import type { KraftFigures } from "./tlc.ts"

/** Searches all states within the bounds of a row. Checks every promise if there are no restarts, which break one. */
export function searchedAs({ bounds, symmetry }: KraftFigures): ExhaustiveReport {
  const [servers, values, maxElections, maxRestarts] = bounds
  const config = kraftConfig.parse({ servers, values, maxElections, maxRestarts })
  return exhaustive(kraft(config), maxRestarts === 0 ? kraftProperties : [], { symmetry })
}

/** The figures that TLC and our search should agree on. */
export const figuresOf = ({ distinct, depth, once }: KraftFigures) => ({
  verdict: "holds",
  states: { distinct, generated: once },
  depth,
})

/** Rows with up to this many states run in the unit tests. `npm run test:engines` searches all rows. */
export const smallStates = 11_000
