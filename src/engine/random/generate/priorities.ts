import type { Action } from "../../model.ts"
import type { PossibleSteps } from "../walk/walk.ts"
import type { NamedAction } from "./by-name.ts"
import { drawActiveActions, drawPhases, drawWeights, isFromOutside } from "./phases.ts"
import { type NoteTried, newNoteTried, type OnTried, type RandomSource, type StepPicker } from "./picker.ts"

const priorityMax = 2 ** 30
/** Each run draws how often a step that runs loses its priority: once in 1, 2, 4, … or 2 to this power times. */
const demotionPowerMax = 6
/** Where faults and workload are drawn by weight, the weight of the step with the highest priority. */
const firstInQuiet = 30
const firstInBurst = 10

/**
 * Every step has a random priority, and the possible step with the highest one runs next. So one message may be late while
 * many others arrive, and steps that belong together may follow each other at once. With weights, a long delay becomes less
 * likely with each step; here it does not.
 *
 * Each run draws one of four variants. A step that ran falls behind all others now and then, as in probabilistic concurrency
 * testing (Burckhardt et al., 2010), or gets a new priority each time, as in partial order sampling (Yuan et al., 2018). Faults
 * and workload have priorities like everything else, or are drawn by weight and in bursts, as in `swarm`. Some are switched off.
 */
export function priorities<S>(actions: readonly Action<S>[], random: RandomSource, onTried: OnTried<S>): StepPicker {
  const on = drawActiveActions(actions, random)
  const isWeighted = random.nextInt(0, 1) === 1
  return byPriority(actions, on, random, onTried, { isWeighted, ranked: "steps" })
}

/**
 * The same with one priority for each action, whatever its choice. Faults and workload are drawn by weight. So a whole part
 * of the protocol may wait long, for example leaders that give up.
 */
export function actionPriorities<S>(
  actions: readonly Action<S>[],
  random: RandomSource,
  onTried: OnTried<S>,
): StepPicker {
  const on = drawActiveActions(actions, random)
  return byPriority(actions, on, random, onTried, { isWeighted: true, ranked: "actions" })
}

/** The step or the action with the highest priority among those that are possible. */
interface TopPriority {
  /** The key of its priority. */
  readonly key: unknown
  /** Its action. */
  readonly number: number
  /** Its index among the steps of the action; null for any of them. */
  readonly index: number | null
}

type PriorityOf = (key: unknown) => number

/** `on` lists the actions that are switched on. With `isWeighted`, faults and workload are drawn by weight instead. */
function byPriority<S>(
  actions: readonly Action<S>[],
  on: readonly NamedAction[],
  random: RandomSource,
  onTried: OnTried<S>,
  { isWeighted, ranked }: { readonly isWeighted: boolean; readonly ranked: Ranked },
): StepPicker {
  const byWeight = isWeighted ? on.filter(isFromOutside) : []
  const others = on.filter((one) => !byWeight.includes(one)).map(({ number }) => number)
  const ranking = newRanking(random)
  const noteTried = newNoteTried(actions, onTried)
  const pickByWeight = isWeighted ? newWeightedPicker(byWeight, random, noteTried) : () => undefined

  return (possible) => {
    const any = (number: number) => possible.one(number, random.nextInt(0, possible.many(number) - 1))
    const first = findTopPriority(ranked, possible, others, ranking.priorityOf, noteTried)
    const number = pickByWeight(possible, first !== undefined)
    if (number !== undefined) return any(number)
    if (first === undefined) return undefined
    ranking.onPicked(first.key)
    return first.index === null ? any(first.number) : possible.one(first.number, first.index)
  }
}

/** What has a priority of its own. */
type Ranked = "steps" | "actions"

function findTopPriority<T>(
  ranked: Ranked,
  possible: PossibleSteps<T>,
  numbers: readonly number[],
  priorityOf: PriorityOf,
  noteTried: NoteTried,
): TopPriority | undefined {
  let first: TopPriority | undefined
  let highest = Number.NEGATIVE_INFINITY
  for (const number of numbers) {
    const many = possible.many(number)
    noteTried(number, many)
    const candidates = ranked === "steps" ? many : Math.min(many, 1)
    for (let index = 0; index < candidates; index += 1) {
      const key = ranked === "steps" ? possible.one(number, index) : number
      const priority = priorityOf(key)
      if (priority <= highest) continue
      highest = priority
      first = { key, number, index: ranked === "steps" ? index : null }
    }
  }
  return first
}

/** The priorities of a run. Each is drawn when it is first needed. */
function newRanking(random: RandomSource): {
  readonly priorityOf: PriorityOf
  readonly onPicked: (key: unknown) => void
} {
  const priorities = new Map<unknown, number>()
  const draw = () => random.nextInt(1, priorityMax)
  const isRedrawn = random.nextInt(0, 1) === 1
  const demotedOnceIn = 2 ** random.nextInt(0, demotionPowerMax)
  let lowest = 0

  return {
    priorityOf(key) {
      const priority = priorities.get(key) ?? draw()
      priorities.set(key, priority)
      return priority
    },
    onPicked(key) {
      if (isRedrawn) priorities.set(key, draw())
      else if (random.nextInt(1, demotedOnceIn) === 1) {
        lowest -= 1
        priorities.set(key, lowest)
      }
    },
  }
}

/** Picks a possible action by weight, or none, so that the step with the highest priority runs instead. */
function newWeightedPicker(actions: readonly NamedAction[], random: RandomSource, noteTried: NoteTried) {
  const { quiet, burst } = drawWeights(actions, random)
  const isInBurst = drawPhases(random)
  return <T>(possible: PossibleSteps<T>, canBeNone: boolean): number | undefined => {
    const isBurst = isInBurst()
    let sum = 0
    const sums = actions.map(({ number }, index) => {
      const many = possible.many(number)
      noteTried(number, many)
      if (many > 0) sum += (isBurst ? burst : quiet)[index] as number
      return sum
    })
    if (sum === 0) return undefined
    const none = isBurst ? firstInBurst : firstInQuiet
    const point = random.nextInt(1, sum + (canBeNone ? none : 0))
    return point > sum ? undefined : actions[sums.findIndex((upTo) => point <= upTo)]?.number
  }
}
