// The barrier at which the threads of a search wait for each other. A thread that is blocked in `Atomics.wait` receives
// no messages, so stop requests and errors also travel through this shared memory. Otherwise one failed thread would
// leave the others waiting for ever.

import { type ErrorCode, isOutOfMemory, OtherThreadFailed, QuorateError } from "../../../support/errors.ts"
import { decodeText, encodeText } from "./shared-log.ts"

/** The memory in which the threads of a search wait for each other, ask each other to stop, and say why they failed. */
export interface BarrierMemory {
  readonly meeting: SharedArrayBuffer
  /** Room for the errors of several threads, so that none has to wait for another one that may be gone. */
  readonly failure: SharedArrayBuffer
}

const field = {
  /** How many threads wait. */
  waiting: 0,
  /** How often all threads have met. */
  meetings: 1,
  /** How many threads have begun to write down an error. */
  errors: 2,
  /** The number of the first complete error, from 1. */
  failed: 3,
  /** 1 where the search should stop. */
  stop: 4,
  words: 5,
} as const

const errorWords = 4_096
const messageMax = 8_000
/**
 * How often a waiting thread checks the others before it sleeps. Then it wakes at least every `sleepMs` to check whether the
 * search should stop.
 */
const spinsMax = 2_000
const sleepMs = 100

export const newBarrierMemory = (threads: number): BarrierMemory => ({
  meeting: new SharedArrayBuffer(field.words * 4),
  failure: new SharedArrayBuffer((threads + 1) * errorWords * 4),
})

/** Thrown in the first thread where the search should stop and the other threads have not started yet. */
export class StoppedAtStart extends Error {}

/** A barrier for the threads of a search, which also passes on stop requests and failures. */
export interface ThreadBarrier {
  /** Returns when every thread has called it. Fails with `OtherThreadFailed` where another thread has failed. */
  waitForAll(): void
  /** Whether the search should stop. Once true, it stays true in all threads. */
  isStopping(): boolean
  /** Fails with `OtherThreadFailed` where another thread has failed. */
  checkOthers(): void
}

/** A barrier for so many threads. Only the first one passes `shouldStop`. */
export function newBarrier({ meeting }: BarrierMemory, threads: number, shouldStop?: () => boolean): ThreadBarrier {
  const state = new Int32Array(meeting)

  function isStopping(): boolean {
    if (Atomics.load(state, field.stop) === 0 && shouldStop?.() === true) Atomics.store(state, field.stop, 1)
    return Atomics.load(state, field.stop) !== 0
  }

  function checkOthers(): void {
    if (Atomics.load(state, field.failed) !== 0) throw new OtherThreadFailed()
  }

  return {
    isStopping,
    checkOthers,
    waitForAll() {
      const met = Atomics.load(state, field.meetings)
      if (Atomics.add(state, field.waiting, 1) === threads - 1) {
        Atomics.store(state, field.waiting, 0)
        Atomics.add(state, field.meetings, 1)
        Atomics.notify(state, field.meetings)
        return
      }
      for (let spin = 0; spin < spinsMax; spin += 1) if (Atomics.load(state, field.meetings) !== met) return
      while (Atomics.load(state, field.meetings) === met) {
        checkOthers()
        // Only the first thread has `shouldStop`. If the threads have never met, some have not started yet, and it does
        // not wait for them.
        if (shouldStop !== undefined && isStopping() && met === 0) throw new StoppedAtStart()
        Atomics.wait(state, field.meetings, met, sleepMs)
      }
    },
  }
}

/**
 * Writes down why a thread has failed, and ends the search in all threads. For a thread that just disappears, whoever started it
 * must call this.
 */
export function recordFailure({ meeting, failure }: BarrierMemory, error: unknown): void {
  const state = new Int32Array(meeting)
  const at = Atomics.add(state, field.errors, 1) * errorWords
  const code = isOutOfMemory(error) ? "MEMORY" : error instanceof QuorateError ? error.code : ""
  const message = error instanceof Error ? error.message : String(error)
  const room = new Int32Array(failure)
  if (at < room.length) room.set([...encodeText(code), ...encodeText(message.slice(0, messageMax))], at)
  Atomics.compareExchange(state, field.failed, 0, at / errorWords + 1)
  Atomics.notify(state, field.meetings)
}

/** The error of the thread that failed first. */
export function readFailure({ meeting, failure }: BarrierMemory): Error {
  const room = new Int32Array(failure)
  const log = { at: (index: number) => room[index] ?? 0 }
  const { text: code, end } = decodeText(log, (Atomics.load(new Int32Array(meeting), field.failed) - 1) * errorWords)
  const { text: message } = decodeText(log, end)
  if (message === "") return new Error("a thread of the search ended before it was done")
  return code === "" ? new Error(message) : new QuorateError(code as ErrorCode, message)
}
