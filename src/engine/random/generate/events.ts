// The strategy `events`, which generates runs that resemble real incidents: a crash, time to recover, a write, and so
// on. It is a generator of step numbers, and the caller takes each step before it asks for the next.

import type { Step } from "../../model.ts"
import type { ModelWalk } from "../walk/walk.ts"
import type { Chance } from "./chance.ts"
import { StepDelays } from "./delays.ts"
import { drawKinds, type EventKind, type RunFocus } from "./event-kinds.ts"
import { type EventRunStart, StepChooser, type StepGenerator } from "./moves.ts"

/**
 * A run as a few events: faults, requests, repairs and late messages. After each, the protocol runs until nothing moves. So
 * events meet a cluster that has done its work, and no steps are wasted. The run departs from this default order in a few places:
 * it holds back some steps, and some events come in the middle of the protocol.
 */
export const generateEventRun = <S extends object>(walk: ModelWalk<S>, start: EventRunStart<S>): StepGenerator =>
  new EventRun(new StepChooser(walk, start), start.focus).steps(start.focus)

/** Something that can happen next. It returns its step, if it has one. */
interface NextEvent {
  readonly weight: number
  readonly happen: () => number | undefined
}

/** Rounds over all actions after one event. A protocol that needs more is in a loop that never repeats a state. */
const roundsMax = 40

/** Each run picks one value of each list, because different bugs need different timing. */
const ranges = {
  eventCount: [2, 3, 4, 6, 8, 10, 12, 16],
  /** Fewer, because the given steps have spent some budgets already. */
  eventCountAfterPrefix: [1, 2, 3, 4, 6, 8],
  splicedEvents: [1, 1, 2, 3],
  /** How many of the steps that an inserted event has enabled are taken (see `#splice`). */
  consequences: [0, 1, 2, 4, 8, 12],
  /** The probabilities that an action skips its turn, that the protocol gets no time to settle, and that a request precedes an event. */
  skipTurn: [0, 0.3, 0.6],
  skipSettling: [0, 0.15, 0.4],
  request: [0, 0, 0.3, 0.6],
}

/** Decisions that are not a fair coin. The methods that make them say why. */
const probabilities = {
  endUnsettled: 0.3,
  endUnrepaired: 0.4,
  wholeOpening: 0.4,
  splicedRequest: 0.35,
  transientFault: 0.15,
} as const

/** Weights of the next event. The factors favour fault types that are seldom enabled, and those that have not happened yet. */
const weights = { repair: 2, takeHeldStep: 2.5, releaseHold: 0.7, rareFactor: 2, repeatFactor: 0.5 } as const

class EventRun<S extends object> {
  readonly #walk: ModelWalk<S>
  readonly #chance: Chance
  readonly #moves: StepChooser<S>
  readonly #repairs: readonly number[]
  readonly #used = new Set<EventKind>()
  #kinds: readonly EventKind[]
  /** The protocol's actions take turns in this order, and each skips its turn with some probability. */
  readonly #order: readonly number[]
  readonly #skips: number
  #turn = 0
  readonly #delays: StepDelays

  constructor(moves: StepChooser<S>, focus: RunFocus) {
    const { walk, roles, chance } = moves
    this.#walk = walk
    this.#chance = chance
    this.#moves = moves
    this.#repairs = roles.repairs
    this.#kinds = drawKinds(roles.kinds, chance, focus)
    this.#order = chance.shuffled(roles.protocol).map(({ number }) => number)
    this.#skips = chance.pick(ranges.skipTurn)
    this.#delays = new StepDelays(roles.protocol, chance)
  }

  /**
   * The whole run: the given `opening`, the random events, and the ending. A continuation begins in a saved state of an
   * earlier run, and inserts events before the opening.
   */
  *steps({ opening, isContinuation }: RunFocus): StepGenerator {
    const chance = this.#chance
    const skipSettling = chance.pick(ranges.skipSettling)
    const load = chance.pick(ranges.request)
    if (opening !== undefined) yield* isContinuation ? this.#splice(opening) : this.#follow(opening)
    // A start that is not at rest is like the time after an event.
    this.#delays.afterEvent()
    if (chance.happens(0.5)) yield* this.#settle()
    const eventCount = chance.pick(opening || isContinuation ? ranges.eventCountAfterPrefix : ranges.eventCount)
    for (let left = eventCount; left > 0; left -= 1) {
      const request = this.#moves.load(load)
      if (request !== undefined) {
        yield request
        if (!chance.happens(skipSettling)) yield* this.#settle()
      }
      const option = this.#drawOption()
      const step = option?.happen()
      if (step !== undefined) yield step
      this.#delays.afterEvent()
      if (option !== undefined && chance.happens(skipSettling)) continue
      const isAtRest = yield* this.#settle()
      // The protocol is at rest and a liveness property is false. The run ends, before a later event can hide that.
      if (isAtRest && step !== undefined && this.#heldSteps().length === 0 && this.#moves.isUnhealed()) return
    }
    yield* this.#end()
  }

  /** Most runs do a part of the work of healing themselves, with pauses between the repairs. */
  *#end(): StepGenerator {
    if (this.#chance.happens(probabilities.endUnsettled)) return
    this.#kinds = []
    this.#delays.end()
    yield* this.#settle()
    if (this.#chance.happens(probabilities.endUnrepaired)) return
    for (let left = roundsMax; left > 0 && this.#moves.isPossible(this.#repairs); left -= 1) {
      yield this.#moves.stepOf(this.#repairs)
      if (this.#chance.happens(0.5)) yield* this.#settle()
    }
    yield* this.#settle()
  }

  /** Takes the given steps or their beginning, as far as they are possible. Now and then it omits one, or adds an event. */
  *#follow(steps: readonly Step[]): StepGenerator {
    const chance = this.#chance
    // The probability of an added event before each step, so that all steps together get 0, 1 or 2 on average.
    const departs = chance.pick([0, 1, 2]) / steps.length
    const length = chance.happens(probabilities.wholeOpening) ? steps.length : chance.below(steps.length + 1)
    for (const wanted of steps.slice(0, length)) {
      const event = chance.happens(departs) ? this.#drawOption()?.happen() : undefined
      if (event !== undefined) yield event
      const step = chance.happens(departs / 2) ? undefined : this.#moves.stepLike(wanted)
      if (step !== undefined) yield step
    }
  }

  /** Inserts events before the given steps. Only some of their consequences run, so what was late stays late. */
  *#splice(steps: readonly Step[]): StepGenerator {
    const moves = this.#moves
    for (let events = this.#chance.pick(ranges.splicedEvents); events > 0; events -= 1) {
      const late = new Set(moves.pending())
      let step = moves.load(probabilities.splicedRequest) ?? this.#drawOption()?.happen()
      for (let left = this.#chance.pick(ranges.consequences); left >= 0 && step !== undefined; left -= 1) {
        yield step
        const caused = moves.pending().filter((one) => !late.has(one))
        step = caused.length === 0 ? undefined : this.#chance.pick(caused)
      }
    }
    for (const wanted of steps) {
      const step = moves.stepLike(wanted)
      if (step !== undefined) yield step
    }
  }

  #drawOption(): NextEvent | undefined {
    // `shuffled` derives the random number of an item from its `hash`. Options have no names, so their index serves as one.
    const options = this.#options().map((one, hash) => ({ ...one, hash }))
    return this.#chance.shuffled(options, ({ weight }) => weight)[0]
  }

  /** What can happen next: a fault or request, a repair, a step that was held back, or the end of a hold. */
  #options(): readonly NextEvent[] {
    const options: NextEvent[] = this.#kinds
      .filter(({ actions }) => this.#moves.isPossible(actions))
      .map((kind) => ({
        weight:
          Math.sqrt(kind.weight) *
          (kind.isReady ? 1 : weights.rareFactor) *
          (this.#used.has(kind) ? weights.repeatFactor : 1),
        happen: () => {
          this.#used.add(kind)
          return this.#moves.stepAgainst(kind.actions, this.#chance.happens(0.5) ? this.#moves.pending() : [])
        },
      }))
    if (this.#moves.isPossible(this.#repairs))
      options.push({ weight: weights.repair, happen: () => this.#moves.stepOf(this.#repairs) })
    const late = this.#heldSteps()
    if (late.length === 0) return options
    return [
      ...options,
      { weight: weights.takeHeldStep, happen: () => this.#chance.pick(late) },
      { weight: weights.releaseHold, happen: () => this.#delays.releaseOne() },
    ]
  }

  /** Runs the protocol until nothing moves, a state repeats, or it is interrupted. Returns false in the last case. */
  *#settle(): Generator<number, boolean> {
    const seen = new Set<number>()
    for (let round = 0; round < roundsMax; round += 1) {
      let hasWaited = false
      seen.add(this.#walk.low)
      // One turn for each action. `#turn` outlasts this call, so after an interruption the next action in the order continues.
      for (const _ of this.#order) {
        const action = this.#order[this.#turn % this.#order.length] as number
        this.#turn += 1
        const step = this.#turnOf(action)
        hasWaited ||= step === "waits"
        if (step === undefined || step === "waits") continue
        yield this.#drawTransientFault() ?? step
        if (this.#delays.interrupts(action)) return false
      }
      if (!hasWaited && seen.has(this.#walk.low)) return true
    }
    return false
  }

  /** A step of an action that is not held and changes something, unless the action waits in this turn. */
  #turnOf(action: number): number | "waits" | undefined {
    const walk = this.#walk
    const chance = this.#chance
    const many = this.#moves.many(action)
    const first = many > 1 ? chance.below(many) : 0
    for (let index = 0; index < many; index += 1) {
      const step = walk.one(action, (first + index) % many)
      if (this.#delays.isHeld(walk.stepOf(step))) continue
      if (chance.happens(this.#skips)) return "waits"
      if (walk.changes(step)) return this.#delays.holds(action, walk.stepOf(step)) ? "waits" : step
    }
    return undefined
  }

  /** A fault that may be possible only now, while the protocol is at work. */
  #drawTransientFault(): number | undefined {
    const kind = this.#kinds.find(
      ({ isReady, actions }) =>
        !isReady && this.#moves.isPossible(actions) && this.#chance.happens(probabilities.transientFault),
    )
    return kind && this.#moves.stepOf(kind.actions)
  }

  #heldSteps(): readonly number[] {
    return this.#delays.holdsAny()
      ? this.#moves.pending().filter((step) => this.#delays.isHeld(this.#walk.stepOf(step)))
      : []
  }
}
