import { setTimeout as sleep } from "node:timers/promises"

/**
 * For servers that start, which takes minutes on a busy machine. `pause` is the time between polls, in milliseconds.
 */
export const startupPolling = { seconds: 170, pause: 200 }

/** Polls until the result is neither undefined nor false. */
export async function waitFor<Value>(
  what: string,
  poll: () => Promise<Value | undefined | false> | Value | undefined | false,
  { seconds = 60, pause = 50 } = {},
): Promise<Value> {
  const deadline = performance.now() + seconds * 1000
  while (performance.now() < deadline) {
    const value = await poll()
    if (value !== undefined && value !== false) return value
    await sleep(pause)
  }
  throw new Error(`Timed out after ${seconds} seconds waiting for ${what}.`)
}
