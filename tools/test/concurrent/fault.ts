import { QuorateError } from "../../../src/support/errors.ts"
import { formatAsSeconds } from "../../wire/connection-error.ts"
import type { FaultRound, ServerFaultInjector } from "../options.ts"

/**
 * Runs the user's fault once, for at most `limit` milliseconds. Returns the error that the test must end with, if it
 * fails.
 */
export async function inject(
  fault: ServerFaultInjector,
  at: FaultRound,
  limit: number,
): Promise<QuorateError | undefined> {
  const controller = new AbortController()
  const advice =
    "It must undo its fault and return, so start a server in the background. A longer timeout gives it more time"
  let timer: NodeJS.Timeout | undefined
  const tooLate = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      reject(new Error(`it did not end within ${formatAsSeconds(limit)}. ${advice}`))
      controller.abort()
    }, limit)
  })
  try {
    await Promise.race([tooLate, fault(at, controller.signal)])
    return undefined
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    return new QuorateError("USAGE", `the fault failed in round ${at.round}: ${reason}`, { cause })
  } finally {
    clearTimeout(timer)
  }
}
