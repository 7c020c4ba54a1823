import { QuorateError } from "../src/support/errors.ts"

function isUsageError(error: unknown): error is Error {
  if (error instanceof QuorateError) return true
  return error instanceof Error && "code" in error && `${error.code}`.startsWith("ERR_PARSE_ARGS_")
}

/** Runs a command to its end. An error of the user is a message and not a stack. */
export async function runCommand(work: () => Promise<void>): Promise<void> {
  try {
    await work()
  } catch (error) {
    if (!isUsageError(error)) throw error
    console.error(error.message)
    process.exitCode = 64
  }
}
