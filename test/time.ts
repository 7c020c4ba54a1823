import { setTimeout as sleep } from "node:timers/promises"

/** Waits for something that sends no event. It has no time limit of its own, since a busy machine could exceed any. */
export async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await sleep(10)
}
