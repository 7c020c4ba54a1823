// A run that makes the responses of a user's actions stale.
//
// An added action reads the cluster, and a later step acts on what it has read. Harm needs a whole chain of steps between the two, such as
// a write up to its acknowledgement, while other messages wait. A random order seldom completes one chain and holds all others. So this run
// always takes a step that the last one has enabled. It prefers added steps, and often puts an event right after one.

import type { ModelWalk } from "../walk/walk.ts"
import { drawKinds } from "./event-kinds.ts"
import { type EventRunStart, StepChooser, type StepGenerator } from "./moves.ts"

/** Each run picks one value of each list. All but the first are probabilities. */
const ranges = {
  events: [3, 6, 10],
  /** An event follows an added step. */
  interrupt: [0.2, 0.5],
  /** That event is a request of the usual work. */
  load: [0.4, 0.9],
  /** A step is drawn from all pending ones. */
  stray: [0, 0, 0.15],
} as const

/** How often any other event is a repair. */
const repairProbability = 0.4

/** A protocol that takes more steps between two events is in a loop. */
const stepsMax = 80

export function* generateChainRun<S extends object>(walk: ModelWalk<S>, start: EventRunStart<S>): StepGenerator {
  const moves = new StepChooser(walk, start)
  const { chance, roles } = moves
  const kinds = drawKinds(roles.kinds, chance, start.focus, "few")
  const [interrupt, load, stray] = [chance.pick(ranges.interrupt), chance.pick(ranges.load), chance.pick(ranges.stray)]
  const isAdded = (step: number): boolean => start.focus.added?.includes(walk.stepOf(step).action) === true
  /** The steps that were pending before the last step. Any other pending step was enabled by that one. */
  let earlier = new Set<number>()

  function drawEvent(): number | undefined {
    const possible = kinds.filter(({ actions }) => moves.isPossible(actions))
    if (moves.isPossible(roles.repairs) && (possible.length === 0 || chance.happens(repairProbability)))
      return moves.stepOf(roles.repairs)
    return possible.length === 0 ? undefined : moves.stepOf(chance.pick(possible).actions)
  }

  /** Prefers a step that has just become enabled, and among those an added one. Ties are broken at random. */
  function drawProtocolStep(): number | undefined {
    const pending = moves.pending()
    const strays = chance.happens(stray)
    const rank = (step: number): number => (strays ? 0 : 2 * Number(!earlier.has(step)) + Number(isAdded(step)))
    const order = pending
      .map((step) => ({ step, rank: rank(step), lot: chance.below(1_000_000) }))
      .sort((a, b) => b.rank - a.rank || a.lot - b.lot)
    earlier = new Set(pending)
    return order.find(({ step }) => walk.changes(step))?.step
  }

  for (let left = chance.pick(ranges.events); left > 0; left -= 1) {
    let isInterrupted = false
    for (let count = 0; count < stepsMax && !isInterrupted; count += 1) {
      const step = drawProtocolStep()
      if (step === undefined) break
      isInterrupted = isAdded(step) && chance.happens(interrupt)
      yield step
    }
    earlier = new Set(moves.pending())
    const event = moves.load(isInterrupted ? load : 0) ?? drawEvent()
    if (event !== undefined) yield event
  }
}
