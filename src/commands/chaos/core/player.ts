import { readdirSync, rmSync } from "node:fs"
import { join } from "node:path"
import { withLogFolder } from "./log.ts"
import { hasPassed, type Job, type Order, type Outcome, type Provisional, type SearchSetup } from "./outcome.ts"

type Play<Setup, Run extends Outcome> = (setup: Setup, order: Order<Run>) => Promise<Run>

/** Concurrent checks in one process must not get the same `{run}`. */
let runs = 0

/** Runs the plans of one check, and keeps the logs of the first run and of those that did not pass. */
export class Player<Setup extends SearchSetup<Run>, Run extends Outcome> {
  readonly #play: Play<Setup, Run>
  readonly #folder: string
  readonly #start = performance.now()
  readonly #onProgress: Setup["onProgress"]
  /** The runs that are under way, the oldest first. */
  readonly #open = new Set<number>()
  #count = 0
  #phase = ""
  #line = ""

  constructor(play: Play<Setup, Run>, logFolder: string, onProgress: Setup["onProgress"]) {
    this.#onProgress = onProgress
    this.#play = play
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

  async play(setup: Setup, { plan, changes }: Job<Setup, Run>, onStall?: (provisional: Run) => void): Promise<Run> {
    const count = this.#count++
    const onStep = (step: string): void => {
      const isOldest = count === Math.min(...this.#open)
      if (isOldest) this.tell(this.#phase, step)
    }
    this.#open.add(count)
    runs += 1
    const played = await this.#play(
      { ...setup, ...changes },
      { plan, run: runs, index: count, logFolder: this.#folder, onStep, onStall },
    )
    this.#open.delete(count)
    if (count > 0 && (hasPassed(played) || played.doubt?.cause === "stopped")) rmSync(played.log.file, { force: true })
    return played
  }

  /** Runs jobs concurrently. Once `isEnough` returns true, or a job throws, the others are stopped and not counted. */
  async playAll(
    setup: Setup,
    next: () => Job<Setup, Run> | undefined,
    isEnough: (played: Provisional<Run>, job: Job<Setup, Run>) => boolean,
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
  #untilStall(setup: Setup, job: Job<Setup, Run>, shouldStop: () => boolean): Promise<Provisional<Run>> {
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
}

/** Gives a check its runner. Logs stay unless the check passes. */
export const withPlayer = <
  Setup extends SearchSetup<Run>,
  Run extends Outcome,
  Result extends { readonly verdict: string },
>(
  play: Play<Setup, Run>,
  { logs, onProgress }: NoInfer<Setup>,
  check: (player: Player<Setup, Run>) => Promise<Result>,
): Promise<Result> =>
  withLogFolder(logs, async (folder) => {
    const result = await check(new Player(play, folder, onProgress))
    if (result.verdict === "passed") for (const name of readdirSync(folder)) rmSync(join(folder, name))
    return result
  })
