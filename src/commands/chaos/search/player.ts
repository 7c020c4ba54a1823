import { readdirSync, rmSync } from "node:fs"
import { join } from "node:path"
import { type Played, play } from "../run/play.ts"
import type { RunSetup } from "../run/stage.ts"
import type { FaultPlan } from "../types.ts"

/** A plan, and how its run differs from the others. */
export type Job = Partial<Omit<RunSetup, "plan">> & { readonly plan: FaultPlan }

/** With `final`, the run has stalled and still waits. It may yet catch up. */
export type Provisional = Played & { readonly final?: Promise<Played> }

export const hasPassed = ({ breach, doubt }: Played): boolean => !breach && !doubt

/** Concurrent checks in one process must not get the same `{run}`. */
let runs = 0

/** Plays the runs of one check, and keeps the logs of the first run and of those that did not pass. */
export class Player {
  readonly #folder: string
  readonly #start = performance.now()
  readonly #onProgress: RunSetup["onProgress"]
  /** The runs that are under way, the oldest first. */
  readonly #open = new Set<number>()
  #count = 0
  #phase = ""
  #line = ""

  constructor(logFolder: string, onProgress: RunSetup["onProgress"]) {
    this.#onProgress = onProgress
    this.#folder = logFolder
  }

  get seconds(): number {
    return (performance.now() - this.#start) / 1000
  }

  /** Reports the phase of the check, and what its oldest run is doing. */
  tell(phase: string, step?: string): void {
    const line = step ? `${phase}: ${step}` : phase
    if (line !== this.#line) this.#onProgress?.(line)
    this.#phase = phase
    this.#line = line
  }

  async play(setup: RunSetup, { plan, ...changes }: Job, onStall?: (provisional: Played) => void): Promise<Played> {
    const count = this.#count++
    const idsAfter = setup.idsAfter && setup.idsAfter + 1000 * count
    const onStep = (step: string): unknown => count === Math.min(...this.#open) && this.tell(this.#phase, step)
    this.#open.add(count)
    const played = await play(
      { ...setup, ...changes, idsAfter },
      { plan, run: ++runs, logFolder: this.#folder, onStep, onStall },
    )
    this.#open.delete(count)
    if (count > 0 && (hasPassed(played) || played.doubt?.cause === "stopped")) rmSync(played.log.file, { force: true })
    return played
  }

  /** Plays jobs side by side. Once `isEnough` says so, or one throws, the others are stopped and not counted. */
  async playAll(
    setup: RunSetup,
    next: () => Job | undefined,
    isEnough: (played: Provisional, job: Job) => boolean,
    takesStalls = false,
  ): Promise<void> {
    let isOver = false
    const shouldStop = (): boolean => isOver || setup.shouldStop?.() === true
    const lane = async (): Promise<void> => {
      while (!shouldStop()) {
        const job = next()
        if (job === undefined) return
        const played = await (takesStalls
          ? this.#untilStall(setup, job, shouldStop)
          : this.play({ ...setup, shouldStop }, job)
        ).catch((error) => {
          isOver = true
          throw error
        })
        if (!shouldStop()) isOver = isEnough(played, job)
      }
    }
    for (const result of await Promise.allSettled(Array.from({ length: setup.parallel ?? 1 }, lane)))
      if (result.status === "rejected") throw result.reason
  }

  /** A run that has been returned as provisional goes on, although the others are stopped. */
  #untilStall(setup: RunSetup, job: Job, shouldStop: () => boolean): Promise<Provisional> {
    return new Promise((resolve, reject) => {
      let isReturned = false
      const own = { ...setup, shouldStop: () => (isReturned ? setup.shouldStop?.() === true : shouldStop()) }
      const final = this.play(own, job, (provisional) => {
        isReturned = provisional.breach?.mustRepeat === true
        if (isReturned) resolve({ ...provisional, final })
      })
      final.then(resolve, reject)
    })
  }

  dropLogs(): void {
    for (const name of readdirSync(this.#folder)) rmSync(join(this.#folder, name))
  }
}
