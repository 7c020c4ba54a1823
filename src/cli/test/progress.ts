import type { Progress } from "../../commands/test/options.ts"
import { counted } from "../../support/text.ts"

const phases = { runs: "", together: "; now several clients at once", cleanup: "; cleaning up" } as const

export function progressText({ phase, runs, requests, divergences, seconds }: Progress): string {
  const counts = [counted(runs, "run"), counted(requests, "request"), counted(divergences, "divergence")]
  return `… ${Math.round(seconds)} s: ${counts.join(", ")}${phases[phase]}`
}
