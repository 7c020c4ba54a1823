import { isOutOfMemory } from "../../support/errors.ts"
import { findSecretsInWords } from "../../support/secrets/find.ts"
import { maskSecrets, rememberSecrets } from "../../support/secrets/known.ts"
import { errorExitCodes, exitBug, exitCodes } from "../exit.ts"
import { memoryRanOut } from "./machine-memory.ts"
import type { ProcessOutput } from "./output.ts"

/** Reports an error that no command has caught, and gives the exit code. */
export function reportError(thrown: unknown, argv: readonly string[], { out, err }: ProcessOutput): number {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown))
  rememberSecrets(findSecretsInWords(argv).flat())
  const says = maskSecrets(error.message)
  const isMemory = isOutOfMemory(error)
  const message = isMemory ? memoryRanOut : `quorate has a bug: ${says}`
  if (argv.includes("--json")) {
    const json = isMemory ? { code: "MEMORY", message } : { code: "BUG", message: says }
    out(JSON.stringify({ error: json }, null, 2))
  }
  err(message)
  if (isMemory) return exitCodes.undecided
  if (process.env.QUORATE_DEBUG) err(maskSecrets(String(error.stack)))
  else err("Run it again with QUORATE_DEBUG=1 to see where it happened, and report that with the command line")
  return exitBug
}

/** Reports that a user's module has ended or blocked a thread, and gives the exit code. */
export function reportModuleError(says: string, needsJson: boolean, { out, err }: ProcessOutput): number {
  const message = maskSecrets(says)
  if (needsJson) out(JSON.stringify({ error: { code: "BAD_MODEL", message } }, null, 2))
  err(message)
  return errorExitCodes.BAD_MODEL
}
