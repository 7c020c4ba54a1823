import { recordsMin } from "./feed.ts"
import { type Run, tickSeconds } from "./run.ts"

/** How a run has ended. Without `stuck` and `doubt`, it can be checked as it is. */
export interface Ending {
  readonly stuck?: string
  /** Whether only the time that has passed speaks for `stuck`. */
  readonly isByTime?: true
  readonly doubt?: string
  /** The longest time between two finished records, in seconds. */
  readonly longestGap: number
}

/** So many crashes in a row, without a fault and without progress, are a loop. */
const crashesMax = 8

/** Longer than the usual interval of heartbeats. */
const silentSeconds = 6

function isCaughtUp(run: Run, idle: number, sinceCalm: number): boolean {
  const { setup, ledger, fleet } = run
  if (setup.input !== undefined)
    return (
      run.isFed && ledger.missing.length === 0 && !(run.uncommitted && setup.properties.includes("commits-catch-up"))
    )
  if (fleet.living.length + fleet.coming === 0 || sinceCalm >= recordsMin) return true
  return (
    idle > 3 &&
    ledger.items.size > 0 &&
    fleet.living.every(({ isAtWork }) => isAtWork) &&
    ![...ledger.items.values()].some(({ sender }) => sender?.status === "running")
  )
}

/** Lets a run continue until the application has caught up, or clearly will not. */
export async function watch(run: Run, hasFaults: boolean): Promise<Ending> {
  const { setup, ledger, fleet, injector, traffic, clock } = run
  const { timeout } = setup
  let last = { progress: 0, crashes: 0, attempts: 0 }
  let [idle, longestGap, atCalm, hastened] = [0, 0, 0, 0]
  while (!setup.shouldStop?.() && run.errors.length === 0) {
    await clock.sleep(1000 * tickSeconds)
    injector.tick(tickSeconds)
    traffic.expireAbsent()
    traffic.readCommits()
    ledger.readOutputs()
    run.uncommitted = ledger.inputs.find((item) => item.place && !item.isPoison && !traffic.isPassed(item))
    const isCalm = injector.isCalm || traffic.apis.size === 0
    idle += tickSeconds
    if (ledger.progress > last.progress && last.progress > 0) longestGap = Math.max(longestGap, idle)
    if (ledger.progress > last.progress || !isCalm)
      [idle, last] = [0, { progress: ledger.progress, crashes: fleet.crashes.length, attempts: injector.slowAttempts }]
    const isUntestable = !hasFaults && ledger.progress === 0
    if (fleet.crashes.length > 0 && (isUntestable || setup.properties.includes("never-crashes"))) return { longestGap }
    if (!isCalm) atCalm = ledger.progress
    else if (isCaughtUp(run, idle, ledger.progress - atCalm)) return { longestGap }
    else if (fleet.living.length + fleet.coming === 0) return { longestGap, stuck: "the application has ended" }
    else if (fleet.crashes.length - last.crashes >= crashesMax)
      return { longestGap, stuck: `the application has crashed ${crashesMax} times in a row` }
    else if (
      injector.slowAttempts - last.attempts > 3 * injector.fired.filter(({ kind }) => kind === "slow").length &&
      idle > timeout / 3
    )
      return { longestGap, stuck: "the application keeps reprocessing the same record", isByTime: true }
    else if (idle > timeout / 6 && !traffic.hasInnerTopics && ledger.missing.some((item) => traffic.isPassed(item)))
      // If the input appears during the stop, it is not lost. But the run has not shown that the application catches up.
      return {
        longestGap,
        doubt: "an input was processed long after its commit, which ended the run early. Raise the timeout option",
      }
    else if (idle > timeout + (injector.fired.some(({ kind }) => kind === "slow") ? setup.slow : 0)) {
      const says = `the application has made no progress for ${Math.round(timeout)} s`
      // Without faults to blame, or without inputs that wait, it may just be slow.
      const isClear = setup.input !== undefined && (hasFaults || (run.isFed && ledger.missing.length === 0))
      return isClear
        ? { longestGap, stuck: says, isByTime: true }
        : { longestGap, doubt: `${says}. If it is only slow, raise the timeout option` }
    } else if (
      hasFaults &&
      hastened < 3 &&
      idle > Math.max(silentSeconds, timeout / 5, setup.slow + 1) &&
      traffic.expireSilent(silentSeconds) > 0
    ) {
      run.tell("unresponsive members and open transactions time out")
      run.isClean = false
      hastened += 1
      idle = 0
    }
  }
  return { longestGap, doubt: "the run was stopped" }
}
