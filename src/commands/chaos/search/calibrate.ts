import { randomInt } from "node:crypto"
import { availableParallelism, cpus } from "node:os"
import { untestable } from "../core/evidence.ts"
import { hasPassed } from "../core/outcome.ts"
import type { Player } from "../core/player.ts"
import type { Calibration as CalibrationOf } from "../core/search.ts"
import { baselineOf, isBlind } from "../judge/baseline.ts"
import { obstacleIn, unusedIn } from "../judge/obstacles.ts"
import { isFed, namedSinks } from "../judge/specification.ts"
import { learntFrom } from "../judge/standing.ts"
import { mentions } from "../options/placeholders.ts"
import { evidenceOf } from "../report/evidence.ts"
import type { Played } from "../run/play.ts"
import type { RunSetup } from "../run/stage.ts"

/** Runs mostly wait, so two always fit. The brokers of all runs share one thread, so there is a cap. */
const parallelRuns = { min: 2, max: 8 }
/** How many seconds of instance starts one core is given at a time, so that costly starts get fewer runs. */
const startSecondsPerCore = 8
/** The timeout is at least this multiple of the longest output gap, so that a slow application does not look stalled. */
const gapsPerTimeout = 4

type Calibration = CalibrationOf<RunSetup, Played>

/** The processor time that the whole machine has used. Node cannot tell that of a child's children. */
const busySeconds = (): number => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0) / 1000

/** A start that only waits costs little. */
const startCostOf = ({ standing: { events } }: Played, busy: number): number =>
  Math.min(busy || Number.POSITIVE_INFINITY, (events.up[0]?.at ?? 0) - (events.start[0]?.at ?? 0))

/** Throws if the application has done nothing, which is a matter of the options. */
export function checkTestable(played: Played): void {
  const obstacle = obstacleIn(played.standing)
  if (obstacle !== undefined) throw untestable(obstacle, evidenceOf(played))
}

const doubted = (played: Played, says: string): Played => ({
  ...played,
  breach: undefined,
  doubt: { cause: "mishap", says },
})

function examined(first: Played): Played {
  checkTestable(first)
  const unused = first.doubt?.cause !== "stopped" && unusedIn(first.standing)
  if (unused) return doubted(first, unused)
  return first.breach?.property === "only-what-was-sent" && isFed(first.standing.spec)
    ? doubted(
        first,
        `without any fault, ${first.breach.says}. If the application writes such records on purpose, pass --expect baseline`,
      )
    : first
}

const withFreshIds = (setup: RunSetup): RunSetup | undefined =>
  setup.records || setup.load || setup.input.length === 0 || setup.expect === "baseline" || setup.idsAfter
    ? undefined
    : { ...setup, parallel: 1, idsAfter: 1000 * randomInt(1000, 1_000_000) }

/** An application that consumes everything and does nothing may remember the ids of an earlier check. */
async function firstRun(setup: RunSetup, player: Player<RunSetup, Played>): Promise<readonly [RunSetup, Played]> {
  player.tell("a first run without faults")
  const first = await player.play(setup, { plan: [] })
  const { events, history } = first.standing
  const fresh =
    events.end[0]?.ending === "drained" && history.length === 0 && namedSinks(setup).length > 0 && withFreshIds(setup)
  const second = fresh && (await player.play(fresh, { plan: [] }))
  return fresh && second && second.standing.history.length > 0 ? [fresh, examined(second)] : [setup, examined(first)]
}

/** One run would reset or read the rows of another. */
function sharesState({ beforeRun, results, proxy, env, parallel }: RunSetup): boolean {
  const commands = [beforeRun, results].filter((command) => command !== undefined)
  const isOwn = (text: string): boolean => mentions(text, "run", "dir") || /QUORATE_(RUN|DIR)/.test(text)
  if (commands.length > 0) return !commands.every(isOwn)
  return proxy.length > 0 && parallel === undefined && !Object.values(env).some(isOwn)
}

const lanesFor = (startCost: number): number =>
  Math.min(
    parallelRuns.max,
    Math.max(parallelRuns.min, Math.round((startSecondsPerCore * availableParallelism()) / startCost)),
  )

/** More runs without faults: two side by side, or one alone. A baseline needs two in any case. */
async function furtherRuns(setup: RunSetup, player: Player<RunSetup, Played>): Promise<readonly Played[]> {
  const isBaseline = setup.expect === "baseline"
  const jobs = (setup.parallel === 1 && !isBaseline ? [1] : [1, 2]).map((number) => ({
    plan: [],
    changes: { interleaving: isBaseline ? number : 0 },
  }))
  const runs: Played[] = []
  player.tell(`more runs without faults`)
  await player.playAll(
    setup,
    () => jobs.shift(),
    (played) => {
      runs.push(played)
      return !hasPassed(played)
    },
  )
  return runs
}

/** Learns the baseline from all runs so far. */
export function withBaseline({ setup, runs: [first, ...more], notes }: Calibration): Calibration {
  const baseline = baselineOf(
    [first, ...more].map(({ standing }) => standing),
    setup,
  )
  const blind = baseline.find(isBlind)
  const says = `runs without faults agree on too little in ${blind?.sink} to notice a loss. Reset outside state with --before-run, and give each run the same input`
  return {
    setup: { ...setup, learnt: setup.learnt && { ...setup.learnt, baseline } },
    runs: [blind ? doubted(first, says) : first, ...more],
    notes,
  }
}

const oneAtATime = "Runs went one at a time, because"
const sharedNote = `${oneAtATime} they share outside state. To run them side by side, give each its own with {run} or {dir}`
const freshNote = `${oneAtATime} the application remembers earlier runs. Each had new ids. To reset its state instead, pass --before-run`

/** Tries the ways to keep runs apart, the quickest first. */
async function separated(
  setup: RunSetup,
  first: Played,
  player: Player<RunSetup, Played>,
  note?: string,
): Promise<Calibration> {
  const runs = await furtherRuns(setup, player)
  const { doubt, breach } = runs.at(-1) ?? {}
  const shownNote = setup.idsAfter ? freshNote : note
  const notes = shownNote ? [shownNote] : []
  // Another run can make an instance exit, or repeat its work. It cannot make Kafka lose an acknowledged record.
  if (!(doubt ?? breach) || breach?.property === "nothing-lost") return { setup, runs: [first, ...runs], notes }
  const hasClashed = runs.some(({ standing }) => standing.events.exit.some(({ clash }) => clash))
  if (setup.parallel !== 1)
    return separated(
      { ...setup, parallel: 1 },
      first,
      player,
      hasClashed
        ? `${oneAtATime} instances clash over a port or a lock. Give each its own, as in --env PORT={port}`
        : sharedNote,
    )
  const fresh = withFreshIds(setup)
  if (fresh) return separated(fresh, first, player)
  const says = `a run without faults passed, but a later one did not. If the application keeps state outside Kafka, reset it with --before-run. That run: ${doubt?.says}`
  return { setup, runs: [first, ...runs.map((run) => (run.doubt ? doubted(run, says) : run))], notes: [] }
}

/** Runs the application without faults, to learn what it does, how quick it is, and whether runs can go side by side. */
export async function calibrate(
  given: RunSetup,
  player: Player<RunSetup, Played>,
  isOneRun = false,
): Promise<Calibration> {
  const busy = busySeconds()
  const [setup, first] = await firstRun(given, player)
  const startCost = startCostOf(first, busySeconds() - busy)
  const learnt = learntFrom(first.standing)
  const isShared = setup.parallel !== 1 && sharesState(setup)
  const parallel = isShared || isOneRun ? 1 : (setup.parallel ?? lanesFor(startCost))
  if (!hasPassed(first))
    return { setup: { ...setup, parallel: setup.parallel === undefined ? 1 : parallel }, runs: [first], notes: [] }
  const adapted = {
    ...setup,
    learnt,
    parallel,
    startCost,
    timeout: Math.max(setup.timeout, gapsPerTimeout * learnt.longestGap),
  }
  const calibration = await separated(adapted, first, player, isShared ? sharedNote : undefined)
  return setup.expect === "baseline" && calibration.runs.every(hasPassed) && !setup.shouldStop?.()
    ? withBaseline(calibration)
    : calibration
}
