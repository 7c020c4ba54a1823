import { shrinkTrace } from "../../commands/check/shrink-trace.ts"
import type { Trace } from "../../formats/trace/read.ts"
import { saveTrace } from "../../formats/trace/write.ts"
import { formatCount } from "../../support/text.ts"
import type { Io } from "../io.ts"

export const shrinkOptions = {
  shrink: { type: "boolean" },
  budget: { type: "string" },
  "trace-dir": { type: "string" },
} as const

/** `replay --shrink`: saves a shorter trace as a new file, and returns its path. Undefined if none was found. */
export function saveShrunk(trace: Trace, io: Io, seconds = 50, folder = "found"): string | undefined {
  const end = io.now() + seconds
  const before = trace.data.steps.length
  io.status(`… shrinking ${formatCount(before, "step")}`)
  const { data, violation } = shrinkTrace(trace, () => io.isInterrupted() || io.now() > end)
  io.status("")
  const file = violation.length < before ? saveTrace(data, folder) : undefined
  io.err(
    file
      ? `Shrunk from ${before} to ${formatCount(violation.length, "step")}, and saved as ${file}`
      : "Found no shorter trace",
  )
  if (violation.shrinkingStopped && !io.isInterrupted())
    io.err(`The time limit of ${seconds} s ended the shrinking. To continue, shrink this trace with a larger --budget`)
  return file
}
