import { setTimeout as sleep } from "node:timers/promises"

/** For servers that start. On a busy machine that takes minutes. */
export const untilStarted = { seconds: 170, pause: 200 }

/** Polls until the result is neither undefined nor false. */
export async function waitFor<Answer>(
  what: string,
  ask: () => Promise<Answer | undefined | false> | Answer | undefined | false,
  { seconds = 60, pause = 50 } = {},
): Promise<Answer> {
  for (const end = performance.now() + seconds * 1000; performance.now() < end; await sleep(pause)) {
    const answer = await ask()
    if (answer !== undefined && answer !== false) return answer
  }
  throw new Error(`Timed out after ${seconds} seconds waiting for ${what}.`)
}
