import { cpuUsage } from "node:process"
import { setTimeout as sleep } from "node:timers/promises"

/** The seconds of CPU time that some work takes. Other programs on the machine hardly change them. */
export function cpuSeconds(work: () => void): number {
  const before = cpuUsage()
  work()
  const { user, system } = cpuUsage(before)
  return (user + system) / 1e6
}

/** Waits for something that sends no event. It has no time limit of its own, since a busy machine could exceed any. */
export async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await sleep(10)
}
