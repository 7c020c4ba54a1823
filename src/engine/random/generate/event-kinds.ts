// Decides which fault types and requests a random run uses. Each run takes only a few kinds, because a bug usually
// needs the same two or three several times, and a run with all kinds would seldom repeat any. The engine knows no
// model, so it derives the kinds and their weights from the budgets.

import { type Action, type ActionKind, budgetLeft, hasChoices, type Step } from "../../model.ts"
import type { ModelWalk } from "../walk/walk.ts"
import { hashName, type NamedAction, namedActions } from "./by-name.ts"
import type { Chance } from "./chance.ts"

/** A kind of fault or request: the actions that spend one budget, or one action without a budget. */
export interface EventKind {
  readonly name: string
  readonly actions: readonly number[]
  /** The hash of its name. */
  readonly hash: number
  /** Its budget. An author allows more of what matters more, so this is its weight too. */
  readonly weight: number
  /** Whether it is possible at the start. The others need something else first, and some are possible for a moment only. */
  readonly isReady: boolean
}

/** The numbers of a model's actions, by their part in a run. */
export interface ActionRoles {
  readonly kinds: readonly EventKind[]
  /** The request with the largest budget: the work that the system is for. */
  readonly load: EventKind | undefined
  readonly protocol: readonly NamedAction[]
  readonly repairs: readonly number[]
}

/** What a search knows about the best use of some runs. */
export interface RunFocus {
  /** Budgets that the runs prefer. */
  readonly favoured?: readonly string[]
  /** The actions of a part that works by itself. In `races`, the rest of the protocol waits until the run heals. */
  readonly part?: readonly string[]
  /** The actions that a user has added. With them, a run of `races` is one of `chains.ts`. */
  readonly added?: readonly string[]
  /** Steps that lead to a rare state. Runs of `events` begin with some of them, and put other events between them. */
  readonly opening?: readonly Step[]
  /** Set if the run begins in a saved state, which has spent some budgets already. It then takes all of `opening`, after a few events. */
  readonly isContinuation?: true
  /** Set if a run of `races` begins with an event against a pending step, before the protocol gets any time. */
  readonly beginsWithEvent?: true
}

/** A budget beyond this says "as often as you like", and not "more often than the others". */
const weightMax = 6

/** A run picks an exponent for the weights, and a number of kinds. Exponent 0 makes all kinds equal, and 5 selects the heaviest. */
const ranges = {
  usual: { exponents: [0, 0, 2.5, 2.5, 5], counts: [2, 3, 3, 4, 4, 5] },
  few: { exponents: [0, 2.5, 5, 5], counts: [2, 2, 3, 4] },
}
const countsWithEqualWeights = [3, 4, 6, 8]

/**
 * Factors for the weights of favoured kinds, and of those that are not enabled at the start. Both grow with the exponent, because a
 * large exponent would otherwise make them irrelevant.
 */
const favouredBoosts = [1, 4, 4]
const notReadyBoost = 1.5

/**
 * Classifying the actions runs their guards. The cache is by walk and not by model, so that the guards which a walk runs do not depend
 * on earlier walks. That matters because a guided search observes which code runs.
 */
const rolesCache = new WeakMap<object, ActionRoles>()

/** Groups the actions of a model by their role. The walk must be in the initial state. */
export function classifyActions<S>(actions: readonly Action<S>[], walk: ModelWalk<S>): ActionRoles {
  const known = rolesCache.get(walk)
  if (known !== undefined) return known
  const ofKinds = (...kinds: readonly ActionKind[]): readonly NamedAction[] =>
    namedActions(actions).filter(({ number, kind }) => kinds.includes(kind) && hasChoices(actions[number] as Action<S>))
  const byBudget = new Map<string, number[]>()
  for (const { number } of ofKinds("fault", "workload")) {
    const { spends, name } = actions[number] as Action<S>
    byBudget.set(spends ?? name, [...(byBudget.get(spends ?? name) ?? []), number])
  }
  const kinds = [...byBudget].map(([budget, numbers]) => ({
    name: budget,
    actions: numbers,
    hash: hashName(budget),
    weight: Math.min(budgetLeft(walk.state(), budget) || 1, weightMax),
    isReady: numbers.some((number) => walk.many(number) > 0),
  }))
  const [load] = kinds
    .filter(
      (kind) => actions[kind.actions[0] as number]?.kind === "workload" && budgetLeft(walk.state(), kind.name) > 0,
    )
    .toSorted((a, b) => b.weight - a.weight)
  const cast = { kinds, load, protocol: ofKinds("protocol"), repairs: ofKinds("healing").map(({ number }) => number) }
  rolesCache.set(walk, cast)
  return cast
}

/**
 * The kinds of one run: a few that are ready, and some that are not. Those are drawn more often, because they seldom get a turn.
 * Some runs take all kinds as equal, and more of them, so that two rare ones meet. Others keep to the heaviest.
 * Most runs prefer the `favoured` kinds.
 */
export function drawKinds(
  kinds: readonly EventKind[],
  chance: Chance,
  { favoured = [] }: RunFocus,
  how?: "few",
): readonly EventKind[] {
  const { exponents, counts } = ranges[how ?? "usual"]
  const power = chance.pick(exponents)
  const favour = chance.pick(favouredBoosts) * (1 + power)
  const order = chance.shuffled(
    kinds,
    ({ name, weight, isReady }) =>
      weight ** power * (isReady ? 1 : notReadyBoost + power) * (favoured.includes(name) ? favour : 1),
  )
  const count = chance.pick(power === 0 ? countsWithEqualWeights : counts)
  // Only ready kinds count towards `count`. The run also gets the other kinds that come before the last of them.
  const last = order.filter(({ isReady }) => isReady)[count - 1]
  return last === undefined ? order : order.slice(0, order.indexOf(last) + 1)
}
