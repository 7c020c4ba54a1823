import { isPlainRecord } from "../../../support/collections.ts"
import { sameData } from "../../data.ts"
import type { EnabledStep } from "../../model.ts"
import { listSteps } from "../../walk.ts"
import type { FailingTrace, TraceTester } from "./trace-tester.ts"

/**
 * Makes a trace easier to read at the same length. First it renames throughout, so that broker 3 becomes broker 1 everywhere.
 * Then it gives single steps earlier choices of their action. Last it swaps the choices of two steps of the same action, so
 * that the earlier choice comes first.
 */
export function simplifyChoices<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  return sortChoices(tester, useEarlierChoices(tester, rename(tester, trace)))
}

function rename<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  let best = trace
  const names = collectNames(tester, trace)
  for (const [index, later] of names.entries()) {
    for (const earlier of names.slice(0, index)) {
      if (tester.isOver()) return best
      if (!best.steps.some(({ choice }) => namesOf(choice).some((name) => name === earlier || name === later))) continue
      best = simplerOf(best, tester.test(best.steps.map((step) => swapNames(step, earlier, later))))
    }
  }
  return best
}

function useEarlierChoices<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  let best = trace
  for (let index = 0; index < best.steps.length; index += 1) {
    const { definition, choice } = best.steps[index] as EnabledStep<S>
    for (const earlier of listSteps(definition, best.states[index] as S)) {
      if (sameData(earlier.choice, choice) || tester.isOver()) break
      const simpler = simplerOf(best, tester.test(best.steps.with(index, earlier)))
      if (simpler === best) continue
      best = simpler
      break
    }
  }
  return best
}

function sortChoices<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  let best = trace
  for (let first = 0; first < best.steps.length; first += 1) {
    for (let second = first + 1; second < best.steps.length && !tester.isOver(); second += 1) {
      const one = best.steps[first] as EnabledStep<S>
      const other = best.steps[second] as EnabledStep<S>
      if (one.definition !== other.definition) continue
      best = simplerOf(best, tester.test(best.steps.with(first, other).with(second, one)))
    }
  }
  return best
}

/** The better of two traces: the shorter one, then the one with fewer faults, then the one with earlier choices. */
export function simplerOf<S extends object>(best: FailingTrace<S>, other: FailingTrace<S> | null): FailingTrace<S> {
  if (other === null) return best
  const difference =
    other.steps.length - best.steps.length ||
    countFaults(other) - countFaults(best) ||
    compare(rankChoices(other), rankChoices(best))
  return difference < 0 ? other : best
}

const countFaults = <S extends object>({ steps }: FailingTrace<S>) =>
  steps.filter(({ definition }) => definition.kind === "fault").length

/** The position of each step's choice among those of its action. Their sum comes first, so it is compared first. */
function rankChoices<S extends object>({ steps, states }: FailingTrace<S>): readonly number[] {
  const ranks = steps.map(({ definition, choice }, index) => {
    let rank = 0
    for (const other of listSteps(definition, states[index] as S)) {
      if (sameData(other.choice, choice)) break
      rank += 1
    }
    return rank
  })
  return [ranks.reduce((sum, rank) => sum + rank, 0), ...ranks]
}

function compare(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((rank, index) => rank !== b[index])
  return at === -1 ? 0 : (a[at] as number) - (b[at] as number)
}

type Name = string | number

/** Each pair of names costs a replay, and thousands of initial states have as many names. */
const listedNamesMax = 64

/** The words and numbers in the choices of the trace's actions, in order of appearance. */
function collectNames<S extends object>({ model }: TraceTester<S>, { steps }: FailingTrace<S>): readonly Name[] {
  const actions = new Set(steps.map(({ definition }) => definition))
  const choices = [...actions].flatMap((definition) =>
    Array.from(listSteps(definition, model.initial as S), ({ choice }) => choice),
  )
  const listed = [...new Set(choices.flatMap(namesOf))].slice(0, listedNamesMax)
  return [...new Set([...listed, ...steps.flatMap(({ choice }) => namesOf(choice))])]
}

function namesOf(value: unknown): readonly Name[] {
  if (typeof value === "string") return value.match(words) ?? []
  if (typeof value === "number") return [value]
  if (Array.isArray(value)) return value.flatMap(namesOf)
  return isPlainRecord(value) ? Object.values(value).flatMap(namesOf) : []
}

const words = /[\p{L}\p{N}_]+/gu

function swapNames<S extends object>(step: EnabledStep<S>, a: Name, b: Name): EnabledStep<S> {
  const choice = swap(step.choice, a, b)
  if (typeof step.definition.choices === "function") return { ...step, choice }
  const known = step.definition.choices.find((other) => sameData(other, choice))
  return known === undefined ? step : { ...step, choice: known }
}

function swap(value: unknown, a: Name, b: Name): unknown {
  if (value === a) return b
  if (value === b) return a
  if (typeof value === "string") return value.replace(words, (word) => `${word === a ? b : word === b ? a : word}`)
  if (Array.isArray(value)) return value.map((part) => swap(part, a, b))
  if (!isPlainRecord(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, swap(part, a, b)]))
}
