// Checks step properties and goals along one run over plain states, and skips those whose result cannot have changed.

import { newGetterRecord } from "../getter-record.ts"
import type { EnabledStep, Step } from "../model.ts"
import type { AlwaysNext, Sometimes } from "../property.ts"
import { isViolatedOrReached } from "../property-checker.ts"
import type { ReadTracker } from "./readers.ts"
import { bitOfKey, type TrackedState } from "./tracked-state.ts"

/** A property of steps, with what is known from its last run. */
interface PropertyStatus<S> {
  readonly property: AlwaysNext<S> | Sometimes<S>
  readonly reader: number
  /** Whether it is a goal that has only ever read the state after a step. */
  isAboutStates: boolean
  /** The keys of the state before or after the step that it read in its last run, as bits. */
  read: number
  /** Whether it has to run for the next step, whatever that changes. */
  isStale: boolean
  /** Whether this run has reached the goal. */
  isMet: boolean
}

/** Checks one step after another. */
export interface TrackedStepChecker<S> {
  /** The names of the goals that the last step reached first. */
  readonly met: readonly string[]
  /** Begins another run. */
  begin(): void
  /** Checks the step by which the state has just moved. Returns whether it violates a property. */
  isBroken(step: EnabledStep<S>): boolean
}

/**
 * Runs a property only where its answer can be new. Suppose that it found nothing for a step, did not read the step
 * itself, and read only keys that the step left unchanged. Then it has in effect seen the same state twice. It will
 * find nothing for the next step either, as long as those keys stay unchanged.
 *
 * Many goals read only the state after a step. They are tracked by component, like invariants, and their readers are numbered
 * from `first`. A goal is checked until the run has reached it.
 */
export function newTrackedStepChecker<S extends object>(
  properties: readonly (AlwaysNext<S> | Sometimes<S>)[],
  state: TrackedState<S>,
  readers: ReadTracker,
  first: number,
): TrackedStepChecker<S> {
  const all = properties.map(
    (property, index): PropertyStatus<S> => ({
      property,
      reader: first + index,
      isAboutStates: property.kind === "sometimes",
      read: 0,
      isStale: true,
      isMet: false,
    }),
  )
  const met: string[] = []
  let read = 0
  let hasReadStep = false
  let step = {} as EnabledStep<S>

  const viewing = (values: readonly unknown[]): (() => S) => {
    const getters = state.keys.map((_, index) => {
      const bit = bitOfKey(index)
      return () => {
        read |= bit
        return values[index]
      }
    })
    return state.lender.lending(newGetterRecord(Symbol("state"), state.keys, getters) as S, "a state")
  }
  const before = viewing(state.before)
  const after = viewing(state.after)
  const ofStep = (name: keyof EnabledStep<S>) => (): unknown => {
    hasReadStep = true
    return step[name]
  }
  const names = ["action", "choice", "definition"] as const
  const stepView = newGetterRecord(Symbol("step"), names, names.map(ofStep)) as unknown as Step

  /** Returns whether the step violates the property or reaches the goal. Sets `read` and `hasReadStep`. */
  function run(status: PropertyStatus<S>, seenAfter: () => S): boolean {
    read = 0
    hasReadStep = false
    return state.lender.call(() => isViolatedOrReached(status.property, before(), seenAfter(), stepView))
  }

  /** Like `run`, but skips the property if the step has changed none of the state's keys that it last read. */
  function findsByKeys(status: PropertyStatus<S>): boolean {
    if (!status.isStale && (status.read & state.changed) === 0) return false
    const isFinding = run(status, after)
    status.read = read
    status.isStale = isFinding || hasReadStep || (read & state.changed) !== 0
    return isFinding
  }

  /**
   * Like `run`, for a goal that reads only the state after the step. It is skipped unless a component that it read has changed. If it
   * turns out to read the step or the state before, it runs again, and is tracked by keys from then on.
   */
  function findsByComponents(status: PropertyStatus<S>): boolean {
    if (readers.startNext(status.reader, status.reader + 1) === -1 && !status.isStale) return false
    readers.start(status.reader)
    status.isStale = run(status, state.view)
    if (read === 0 && !hasReadStep) return status.isStale
    status.isAboutStates = false
    status.isStale = true
    return findsByKeys(status)
  }

  return {
    met,
    begin() {
      met.length = 0
      for (const status of all) {
        status.isStale = true
        status.isMet = false
      }
    },
    isBroken(taken) {
      step = taken
      if (met.length > 0) met.length = 0
      let isBroken = false
      for (const status of all) {
        if (status.isMet || !(status.isAboutStates ? findsByComponents(status) : findsByKeys(status))) continue
        if (status.property.kind === "sometimes") {
          status.isMet = true
          met.push(status.property.name)
        } else isBroken = true
      }
      return isBroken
    },
  }
}
