/**
 * Takes the steps of a model on real code too, and compares the two after each step.
 *
 * - The model leads. It never reads what the real code did, so a difference always ends the run.
 * - Nothing here knows a protocol. A `Counterpart` says which calls a step makes, and what to compare.
 */

import * as fc from "fast-check"
import { isObject, sameData } from "../../src/engine/data.ts"
import type { Model, Run, Step } from "../../src/engine/index.ts"
import { followSteps } from "../../src/engine/walk.ts"

/** Facts by name, which can be nested: `{ controller: { 1: { epoch: 2 } } }`. */
export type Facts = Readonly<Record<string, unknown>>

export interface Transition<S> extends Step {
  readonly before: S
  readonly after: S
}

/** The real code during one run. */
export interface RealRun<S> {
  /** Throws `RefusedStep` if the real code does not do what the step stands for. */
  take(transition: Transition<S>): Promise<void>
  observe(): Facts
}

/** A model, and the real code that it describes. */
export interface Counterpart<S extends object> {
  readonly model: Model<S>
  /** Brings new real nodes to the model's initial state. They replace those of the last run. */
  start(): Promise<RealRun<S>>
  /** The facts that the real code must show in a state. It may show more. */
  expect(state: S): Facts
  /** Whether the model says nothing about what follows a step. */
  endsRun?(transition: Transition<S>): boolean
}

export class RefusedStep extends Error {
  override readonly name = "RefusedStep"
}

export interface Difference {
  /** The steps up to the one after which the two differ. */
  readonly steps: readonly Step[]
  readonly lines: readonly string[]
}

/** What has been compared: the number of steps by action. */
export type Tally = Map<string, number>

/** Compares one run. Steps that the model does not allow are left out. A prompt delivery counts as a step of its own. */
export async function compareSteps<S extends object>(
  counterpart: Counterpart<S>,
  steps: readonly Step[],
  tally: Tally = new Map(),
): Promise<Difference | undefined> {
  const taken: Step[] = []
  try {
    const real = await counterpart.start()
    let lines = listDifferences(counterpart.expect(counterpart.model.initial), real.observe())
    for (const transition of listTransitions(counterpart.model, steps)) {
      if (lines.length > 0) break
      const { action, choice, after } = transition
      taken.push({ action, choice })
      tally.set(action, (tally.get(action) ?? 0) + 1)
      await real.take(transition)
      lines = listDifferences(counterpart.expect(after), real.observe())
      if (counterpart.endsRun?.(transition)) break
    }
    return lines.length === 0 ? undefined : { steps: taken, lines }
  } catch (error) {
    if (error instanceof RefusedStep) return { steps: taken, lines: [error.message] }
    throw error
  }
}

function* listTransitions<S extends object>(model: Model<S>, steps: readonly Step[]): Iterable<Transition<S>> {
  const path = followSteps(model, steps)
  for (const [index, step] of path.steps.entries()) {
    let before = path.states[index] as S
    const parts = model.story?.within?.(before, step) ?? []
    for (const { action, choice, after } of parts.length > 0
      ? parts
      : [{ ...step, after: path.states[index + 1] as S }]) {
      yield { action, choice, before, after }
      before = after
    }
  }
}

/** A record in `expected` is compared key by key, so `found` may have more keys. Anything else must be equal. */
function listDifferences(expected: unknown, found: unknown, path = ""): string[] {
  if (isObject(expected) && !Array.isArray(expected) && isObject(found))
    return Object.entries(expected).flatMap(([key, value]) =>
      value === (found as Facts)[key] ? [] : listDifferences(value, (found as Facts)[key], `${path} ${key}`),
    )
  if (sameData(expected, found)) return []
  return [`${path.trim()}: ${JSON.stringify(expected)} in the model, ${JSON.stringify(found)} in the real code`]
}

export interface ComparisonOptions {
  readonly runs: number
  readonly seed: number
  readonly tally?: Tally
  /** Set to get the first difference as it was found. */
  readonly skipsShrinking?: boolean
}

/** Compares random runs, and returns the first difference after fast-check has shrunk it. */
export async function compareRandomRuns<S extends object>(
  counterpart: Counterpart<S>,
  randomRuns: fc.Arbitrary<Run>,
  { runs, seed, tally, skipsShrinking = false }: ComparisonOptions,
): Promise<Difference | undefined> {
  let difference: Difference | undefined
  const agree = fc.asyncProperty(randomRuns, async ({ steps }) => {
    const found = await compareSteps(counterpart, steps, difference === undefined ? tally : undefined)
    difference = found ?? difference
    return found === undefined
  })
  const details = await fc.check(agree, { numRuns: runs, seed, endOnFailure: skipsShrinking })
  if (details.failed && difference === undefined) throw details.errorInstance
  return difference
}

export const formatDifference = ({ steps, lines }: Difference): string =>
  [
    ...steps.map(
      ({ action, choice }, index) => `${String(index + 1).padStart(3)}  ${action} ${JSON.stringify(choice)}`,
    ),
    ...lines.map((line) => `✗ ${line}`),
  ].join("\n")
