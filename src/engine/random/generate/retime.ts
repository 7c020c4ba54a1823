// Keeps the events of a trace (its faults, requests and repairs) in their order, and generates new protocol steps
// between them.

import { isPlainRecord } from "../../../support/collections.ts"
import { sameData } from "../../data.ts"
import type { EnabledStep, Model, Step } from "../../model.ts"
import type { ModelWalk } from "../walk/walk.ts"
import { type NamedAction, namedActions } from "./by-name.ts"
import type { Chance } from "./chance.ts"
import { StepDelays } from "./delays.ts"

/** What a retimed run keeps. */
export interface EventScript {
  /** Steps that keep their timing. They come first, as far as they are possible. */
  readonly opening?: readonly Step[]
  readonly events: readonly Step[]
  /**
   * Set if another step of the same action may replace an impossible event: without an earlier fault, another broker
   * may lead.
   */
  readonly mayReplace?: boolean
  /** The run ends after so many steps. */
  readonly stepsMax?: number
}

/** A run of a script. It ends early at a step that violates a property. */
export interface Timing<S> {
  readonly steps: readonly EnabledStep<S>[]
  /** The steps of the script that did not become possible, and were left out. */
  readonly impossible: readonly Step[]
  /** Whether the run got to the end of its script. */
  readonly isWhole: boolean
  /** Whether the protocol had nothing left to do before each event. */
  readonly isSettled: boolean
}

/** The steps of a trace that are no steps of the protocol. */
export const listEvents = <S extends object, T extends Step>(
  { actions }: Model<S>,
  steps: readonly T[],
): readonly T[] =>
  steps.filter(({ action }) => actions.some(({ name, kind }) => name === action && kind !== "protocol"))

/**
 * Steps between two events, and steps in a row that lead to known states. Beyond either, the protocol is in a loop,
 * such as a retry.
 */
const limits = { steps: 300, revisits: 8 } as const

/**
 * A run picks the share of its events that do not wait for the protocol. Each of those picks how many steps it lets
 * pass.
 */
const ranges = { haste: [0, 0.15, 0.4, 0.8], stepsBeforeEvent: [0, 0, 1, 2, 3, 5, 8, 13] }

/**
 * That a run delays and hurries nothing, that a delay ends before an event, and that the protocol runs on after the
 * last one.
 */
const probabilities = { calm: 0.1, release: 0.25, lastPass: 0.5 } as const

/**
 * Makes one run from the walk's initial state. Events meet a settled cluster, or one in the middle of its work. Some
 * steps are delayed across events, such as the fetches of one follower, or the detection of a crash.
 */
export function retime<S extends object>(
  model: Model<S>,
  walk: ModelWalk<S>,
  script: EventScript,
  chance: Chance,
  takeStep: (step: number, stepsBefore: number) => void,
): Timing<S> {
  const { opening = [], events, mayReplace = false, stepsMax = Number.POSITIVE_INFINITY } = script
  const protocol = namedActions(model.actions).filter(({ kind }) => kind === "protocol")
  const numbers = new Map(model.actions.map(({ name }, number) => [name, number]))
  const delays = new StepDelays(protocol, chance)
  const isCalm = chance.happens(probabilities.calm)
  const haste = isCalm ? 0 : chance.pick(ranges.haste)
  const steps: EnabledStep<S>[] = []
  const impossible: Step[] = []
  let isSettled = opening.length === 0
  const isOver = (): boolean => walk.isBroken || steps.length >= stepsMax

  function take(step: number): void {
    takeStep(step, steps.length)
    steps.push(walk.stepOf(step))
  }

  function listPossible(action: number | undefined): readonly number[] {
    return action === undefined ? [] : Array.from({ length: walk.many(action) }, (_, index) => walk.one(action, index))
  }

  function find({ action, choice }: Step): number | undefined {
    return listPossible(numbers.get(action)).find((step) => sameData(walk.stepOf(step).choice, choice))
  }

  /** The enabled steps that may replace an event: those of the same action. */
  const listStandIns = ({ action }: Step): readonly number[] => (mayReplace ? listPossible(numbers.get(action)) : [])

  /** One of the stand-ins that differ from an event in the fewest fields. */
  function replace(event: Step): number | undefined {
    const others = listStandIns(event)
    const distances = others.map((step) => countDifferences(walk.stepOf(step).choice, event.choice))
    const least = Math.min(...distances)
    return others.length === 0 ? undefined : chance.pick(others.filter((_, index) => distances[index] === least))
  }

  /**
   * A step of the protocol that changes the state and is not delayed. Each action is equally likely, whatever its
   * number of choices.
   */
  function drawStep(): { readonly action: NamedAction; readonly step: number } | undefined {
    for (const action of chance.shuffled(protocol.filter(({ number }) => walk.many(number) > 0))) {
      const possible = listPossible(action.number)
      const first = chance.below(possible.length)
      for (const step of [...possible.slice(first), ...possible.slice(0, first)]) {
        const taken = walk.stepOf(step)
        if (!delays.isHeld(taken) && walk.changes(step) && !delays.holds(action.number, taken)) return { action, step }
      }
    }
    return undefined
  }

  /**
   * Runs the protocol until `isEnough`, which gets the action of the last step. Returns whether it came to rest first.
   */
  function runProtocol(isEnough: (last?: NamedAction) => boolean): boolean {
    const seen = new Set([walk.low])
    let last: NamedAction | undefined
    let revisits = 0
    for (let left = limits.steps; left > 0 && !isOver() && !isEnough(last); left -= 1) {
      const drawn = revisits < limits.revisits ? drawStep() : undefined
      if (drawn === undefined) return true
      take(drawn.step)
      last = drawn.action
      revisits = seen.has(walk.low) ? revisits + 1 : 0
      seen.add(walk.low)
    }
    return false
  }

  /** Returns a function that undoes all steps taken after this call. */
  function markRun(): () => void {
    const { length } = steps
    const goBack = walk.mark()
    return () => {
      goBack()
      steps.length = length
    }
  }

  /**
   * Lets a random part of the protocol pass. An event that is possible only for a while comes at the last such moment.
   */
  function pass(event: Step | undefined): void {
    let left = chance.happens(haste) ? chance.pick(ranges.stepsBeforeEvent) : Number.POSITIVE_INFINITY
    let backToPossible: (() => void) | undefined
    delays.afterEvent()
    if (isCalm) delays.end()
    if (delays.holdsAny() && chance.happens(probabilities.release)) delays.releaseOne()
    const isAtRest = runProtocol((last) => {
      if (event !== undefined && find(event) !== undefined) backToPossible = markRun()
      left -= 1
      return left < 0 || (last !== undefined && delays.interrupts(last.number))
    })
    if (event === undefined || isOver()) return
    const isMissed = backToPossible !== undefined && find(event) === undefined
    if (isMissed) backToPossible?.()
    isSettled &&= isAtRest && !isMissed && !delays.holdsAny()
  }

  /** Runs the protocol until an event is possible, and ends the delays that are in its way. */
  function waitFor(event: Step): void {
    const isPossible = (): boolean => find(event) !== undefined || listStandIns(event).length > 0
    runProtocol(isPossible)
    // A released step may be delayed again, so only the first try is partial.
    for (const release of [() => delays.releaseOne(), () => delays.end()]) {
      if (isOver() || isPossible() || !delays.holdsAny()) return
      release()
      runProtocol(isPossible)
    }
  }

  for (const [position, wanted] of [...opening, ...events].entries()) {
    // A repair whose fault was omitted (an orphan) never becomes possible. Waiting for it would only end every delay.
    const isRepair = model.actions[numbers.get(wanted.action) ?? -1]?.kind === "healing"
    const isOrphan = mayReplace && isRepair && listStandIns(wanted).length === 0
    if (position >= opening.length && !isOrphan) {
      pass(wanted)
      waitFor(wanted)
    }
    if (isOver()) return { steps, impossible, isWhole: false, isSettled }
    const step = find(wanted) ?? replace(wanted)
    if (step === undefined) impossible.push(wanted)
    else take(step)
  }
  if (chance.happens(probabilities.lastPass)) pass(undefined)
  return { steps, impossible, isWhole: true, isSettled }
}

const countDifferences = (a: unknown, b: unknown): number =>
  isPlainRecord(a) && isPlainRecord(b) ? Object.keys(a).filter((key) => !sameData(a[key], b[key])).length : 1
