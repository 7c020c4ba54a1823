import { exhaustive } from "../../src/engine/index.ts"
import { consistent, twoPhase } from "../../test/helpers/toys/two-phase.ts"

/** Searches two-phase commit of as many resource managers as it is told, and prints what the command line would. */
const start = performance.now()
const report = exhaustive(twoPhase(Number(process.argv[2] ?? 5)), [consistent])
const { verdict, states, bytesPerState } = report
console.log(JSON.stringify({ verdict, states, bytesPerState, seconds: (performance.now() - start) / 1_000 }))
