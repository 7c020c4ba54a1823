import { isObject } from "../../data.ts"
import type { ModelWalk } from "../walk/walk.ts"
import type { NamedAction } from "./by-name.ts"
import type { Chance } from "./chance.ts"
import { drawKinds, type EventKind, type RunFocus } from "./event-kinds.ts"
import { type EventRunStart, StepChooser, type StepGenerator } from "./moves.ts"

/**
 * A run in which the protocol seldom gets to finish. A few kinds of faults and requests come again and again, at any step, while
 * some actions lag behind. So two candidates stand at once, and leaders are replaced several times before one of them commits.
 */
export const generateRaceRun = <S extends object>(walk: ModelWalk<S>, start: EventRunStart<S>): StepGenerator =>
  new RaceRun(new StepChooser(walk, start), start).steps(start.focus)

/** What one run does more or less often than others. Most values are probabilities. */
const drawTuning = ({ pick }: Chance) => ({
  events: pick([6, 12, 24]),
  /** An event comes right after another one, or before a step of the protocol. */
  burst: pick([0, 0.3, 0.6]),
  haste: pick([0, 0.04, 0.15]),
  /** The shares of the actions and of the single steps that lag, and how often they wait for one more event. */
  slowActions: pick([0, 0.2, 0.4]),
  slowSteps: pick([0, 0.2]),
  lag: pick([0.5, 0.8]),
  /** An event is a request of the usual work. */
  load: pick([0, 0.3, 0.5]),
  /** The weight of a repair, where each kind of event has 1. */
  repair: pick([0.5, 3, 20]),
})

/** Between two events, the protocol takes at most so many steps, and returns so often to a state that it was in. */
const limits = { steps: 80, repeats: 6 } as const

/** Kinds that are not enabled at the start seldom get a turn, so they weigh more once they are. */
const rareKindFactor = 3

/** How often an event is aimed at a pending step, which a blind choice would seldom hit. */
const conflictProbability = 0.3

class RaceRun<S extends object> {
  readonly #moves: StepChooser<S>
  readonly #tuning: ReturnType<typeof drawTuning>
  readonly #kinds: readonly EventKind[]
  readonly #protocol: readonly NamedAction[]
  readonly #order: RaceOrder<S>

  constructor(moves: StepChooser<S>, { actions, focus }: EventRunStart<S>) {
    const { roles, chance, walk } = moves
    // `focus.part` limits the run to the actions of one part of the system, such as the quorum.
    const isInPart = (number: number): boolean => focus.part?.includes(actions[number]?.name ?? "") ?? true
    const own = roles.kinds.filter((kind) => kind.actions.some(isInPart))
    // An event from outside gives the part something to do.
    const outside = chance.shuffled(
      roles.kinds.filter((kind) => kind.isReady && !own.includes(kind)),
      ({ weight }) => weight ** 2,
    )
    this.#moves = moves
    this.#tuning = { ...drawTuning(chance), ...(focus.part && { load: 0 }) }
    this.#kinds = [...drawKinds(own, chance, focus, "few"), ...outside.slice(0, chance.below(3))]
    this.#protocol = roles.protocol.filter(({ number }) => isInPart(number))
    this.#order = new RaceOrder(walk, chance)
  }

  *steps({ isContinuation, beginsWithEvent }: RunFocus): StepGenerator {
    const moves = this.#moves
    const protocol = this.#protocol
    const { chance } = moves
    const { events, burst, haste, slowActions, slowSteps, lag, load } = this.#tuning
    const quick = chance.some(protocol, 1 - slowActions)
    const first = beginsWithEvent && this.#event(1)
    if (first !== undefined) yield first
    if (!isContinuation || chance.happens(0.5)) yield* this.#run(protocol, 0, haste)
    for (let left = events; left > 0; left -= 1) {
      const event = moves.load(load) ?? this.#event()
      if (event !== undefined) yield event
      if (chance.happens(burst)) continue
      yield* chance.happens(lag) ? this.#run(quick, slowSteps, haste) : this.#run(protocol, 0, haste)
    }
    if (chance.happens(0.5)) yield* this.#run(protocol, 0, 0)
  }

  /**
   * Runs some actions until they rest, or until the next event is due. `slowSteps` is the share of the steps that must wait, and
   * `haste` the probability of ending before each step.
   */
  *#run(actions: readonly NamedAction[], slowSteps: number, haste: number): StepGenerator {
    const { walk, chance } = this.#moves
    const seen = new Set([walk.low])
    for (
      let count = 0;
      count < Math.min(limits.steps, seen.size + limits.repeats) && !chance.happens(haste);
      count += 1
    ) {
      const step = this.#order.next(this.#moves.pending(actions), slowSteps)
      if (step === undefined) return
      yield step
      seen.add(walk.low)
    }
  }

  /** Draws a repair, a fault or a request. With the probability `aims`, it tries to disable a pending step. */
  #event(aims = conflictProbability): number | undefined {
    const moves = this.#moves
    const { chance, roles } = moves
    const kinds = this.#kinds.filter(({ actions }) => moves.isPossible(actions))
    const { repair } = this.#tuning
    if (moves.isPossible(roles.repairs) && chance.happens(repair / (repair + kinds.length)))
      return moves.stepOf(roles.repairs)
    const [kind] = chance.shuffled(kinds, ({ weight, isReady }) => (isReady ? weight : rareKindFactor * weight))
    return kind && moves.stepAgainst(kind.actions, chance.happens(aims) ? moves.pending(this.#protocol) : [])
  }
}

const priorities = 1_000_000

/**
 * The order of the protocol's steps in one run. Each step draws a priority and keeps it until it has run, as in partial order
 * sampling (Yuan et al., 2018). So any step can overtake any other. In half of the runs the processes also take turns, which keeps
 * rivals level with each other.
 */
class RaceOrder<S> {
  readonly #walk: ModelWalk<S>
  readonly #chance: Chance
  readonly #takesTurns: boolean
  readonly #priorities = new Map<number, number>()
  readonly #lastTurns = new Map<unknown, number>()
  #turn = 0

  constructor(walk: ModelWalk<S>, chance: Chance) {
    this.#walk = walk
    this.#chance = chance
    this.#takesTurns = chance.happens(0.5)
  }

  /** Of the steps that change the state, the one to take now. The share `slow` of all priorities is too low to run. */
  next(steps: readonly number[], slow: number): number | undefined {
    const first = steps
      .map((step) => ({
        step,
        priority: this.#priorityOf(step),
        turn: this.#lastTurns.get(this.#processOf(step)) ?? 0,
      }))
      .filter(({ priority }) => priority >= slow * priorities)
      .sort((a, b) => a.turn - b.turn || b.priority - a.priority)
      .find(({ step }) => this.#walk.changes(step))
    if (first === undefined) return undefined
    this.#priorities.delete(first.step)
    if (this.#takesTurns) {
      this.#turn += 1
      this.#lastTurns.set(this.#processOf(first.step), this.#turn)
    }
    return first.step
  }

  #priorityOf(step: number): number {
    const priority = this.#priorities.get(step) ?? this.#chance.below(priorities)
    this.#priorities.set(step, priority)
    return priority
  }

  /**
   * The process that takes a step, which by convention is the first field of its choice. With another first field, runs
   * are as valid, but processes take no exact turns.
   */
  #processOf(step: number): unknown {
    const { choice } = this.#walk.stepOf(step)
    const first: unknown = isObject(choice) ? Object.values(choice)[0] : choice
    return isObject(first) ? undefined : first
  }
}
