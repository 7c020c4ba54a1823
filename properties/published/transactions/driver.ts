import { type ExhaustiveReport, exhaustive } from "../../../src/engine/index.ts"
import { publishedTxn, publishedTxnConfig } from "../../../src/model/published/transactions/index.ts"
import { publishedTxnProperties } from "./index.ts"
import type { TxnFigures } from "./tlc.ts"

/** Searches all states within the bounds of a row, and checks every promise. */
export const searchedAs = ({ bounds: [brokers, clients, maxElections] }: TxnFigures): ExhaustiveReport =>
  exhaustive(publishedTxn(publishedTxnConfig.parse({ brokers, clients, maxElections })), publishedTxnProperties)

/** The figures that TLC and our search should agree on. */
export const figuresOf = ({ distinct, depth, generated }: TxnFigures) => ({
  verdict: "holds",
  states: { distinct, generated },
  depth,
})

/** Rows with up to this many states run in the unit tests. `npm run test:engines` searches all rows. */
export const smallStates = 11_000
