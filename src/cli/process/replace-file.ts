import { renameSync } from "node:fs"

/** Milliseconds to try for, and the longest pause between two attempts. */
const retryTimes = { total: 10_000, pauseMax: 100 } as const
const retriedCodes = ["EPERM", "EACCES", "EBUSY"]

interface System {
  readonly platform: NodeJS.Platform
  readonly rename: (from: string, to: string) => void
  readonly wait: (milliseconds: number) => void
}

const thisSystem: System = {
  platform: process.platform,
  rename: renameSync,
  // Nobody notifies this new buffer, so the wait is a synchronous sleep.
  wait: (milliseconds) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds),
}

/**
 * Puts one file in the place of another. Windows rejects this while another program, such as a virus scanner, has one of
 * them open. That mostly ends soon, so we try again for a while.
 */
export function replaceFile(from: string, to: string, { platform, rename, wait }: System = thisSystem): void {
  for (let [waited, pause] = [0, 10]; ; waited += pause, pause = Math.min(pause + 10, retryTimes.pauseMax)) {
    try {
      rename(from, to)
      return
    } catch (error) {
      const code = error instanceof Error && "code" in error ? String(error.code) : ""
      if (platform !== "win32" || !retriedCodes.includes(code) || waited >= retryTimes.total) throw error
    }
    wait(pause)
  }
}
