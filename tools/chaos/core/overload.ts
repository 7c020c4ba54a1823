import { cpus, freemem } from "node:os"
import { performance } from "node:perf_hooks"
import { setTimeout as sleep } from "node:timers/promises"
import type { TimerClock } from "../../wire/clock.ts"
import type { EventsByKind, LifecycleEventData } from "./events.ts"
import type { EventRecorder } from "./recorder.ts"

/*
 * Measures the load of the machine. An overloaded machine makes a healthy application look stuck, so waits count only
 * the time that the application could use, and further runs start only while there is room.
 */

const sampleSeconds = 0.5
/** If timers are later than this, so are responses, and clients begin to time out. */
const lagSecondsMin = 0.5
const saturatedShare = 0.95
/**
 * A second in which all cores are busy counts as half a usable second. If it counted as none, a run would wait for ever
 * for a stuck application that spins.
 */
const saturationCost = 0.5
/** A wait of which less than this share was usable says little about the application. */
const usableShareMin = 0.75
/** Another run begins only below this load, because the runs that are under way need a reserve for their restarts. */
const roomyShare = 0.7
/** Enough for the instances of one more run on the JVM. */
const freeBytesMin = 2 ** 30

type LoadEvents = EventsByKind<Pick<LifecycleEventData, "lag" | "saturation">>

/** Processes of low priority yield to the application, so their time counts as free. */
function readCpuTimes(): { readonly busy: number; readonly free: number } {
  const all = cpus().map(({ times }) => times)
  return {
    busy: all.reduce((sum, { user, sys }) => sum + user + sys, 0),
    free: all.reduce((sum, { idle, nice }) => sum + idle + nice, 0),
  }
}

/** Measures whether the cores, the memory and this thread, which runs all servers, have room for another run. */
export async function hasRoomForRun(): Promise<boolean> {
  const before = readCpuTimes()
  const loopBefore = performance.eventLoopUtilization()
  await sleep(1000 * sampleSeconds)
  const times = readCpuTimes()
  const busy = times.busy - before.busy
  // macOS does not count its file cache as free.
  const hasMemory = process.platform === "darwin" || freemem() >= freeBytesMin
  const hasCores = busy <= roomyShare * (busy + times.free - before.free)
  return hasMemory && hasCores && performance.eventLoopUtilization(loopBefore).utilization <= roomyShare
}

/** Samples the load until the clock stops. */
export function recordOverload(
  journal: Pick<EventRecorder<LifecycleEventData>, "now" | "add">,
  clock: TimerClock,
  before = readCpuTimes(),
): void {
  const due = journal.now + sampleSeconds
  clock.after(1000 * sampleSeconds, () => {
    const times = readCpuTimes()
    const busy = times.busy - before.busy
    if (journal.now - due > lagSecondsMin) journal.add("lag", { seconds: journal.now - due })
    if (busy > saturatedShare * (busy + times.free - before.free)) journal.add("saturation", { seconds: sampleSeconds })
    recordOverload(journal, clock, times)
  })
}

/** The total length of these events after a time. */
export const secondsSince = (events: LoadEvents["lag"], from: number): number =>
  events.reduce((sum, { at, seconds }) => sum + Math.max(0, Math.min(seconds, at - from)), 0)

/** How much of the time from `from` until now the application could use. */
export const usableSeconds = ({ lag, saturation }: LoadEvents, from: number, now: number): number =>
  now - from - secondsSince(lag, from) - saturationCost * secondsSince(saturation, from)

export const wasOverloaded = (events: LoadEvents, from: number, now: number): boolean =>
  usableSeconds(events, from, now) < usableShareMin * (now - from)
