/**
 * Splits a trace into moments, from which timelines and diagrams are built. One step of a model can stand for several
 * substeps, such as a fault and the messages that are delivered at once after it. Each substep is a moment, with the
 * states around it and the clauses (`happenings`) with which the model's `story` describes it.
 */
import type { Extended } from "../../engine/extend-model.ts"
import { type Happening, initialState, type Model, replay, type Step, type Where } from "../../engine/index.ts"
import { isRoot } from "../../engine/initial-states.ts"
import { diffStates, inFull, inShort } from "./changes.ts"
import { formatWithChanges } from "./steps.ts"

/** A step of a trace, or one of the finer steps that it stands for. */
export interface TraceMoment<S> {
  /** The number of the step in its trace, from 1. */
  readonly number: number
  readonly step: Step
  readonly before: S
  readonly after: S
  readonly happenings: readonly Happening[]
}

export const isMajor = ({ isMinor }: Happening): boolean => isMinor !== true

/** Marks routine events as minor, which hides them. The step with the number `kept` is left as it is. */
export const withoutRoutine = <S>(
  moments: readonly TraceMoment<S>[],
  kept: number | undefined,
): readonly TraceMoment<S>[] =>
  moments.map((moment) =>
    moment.number === kept
      ? moment
      : { ...moment, happenings: moment.happenings.map((one) => (one.isRoutine ? { ...one, isMinor: true } : one)) },
  )

/** The finest steps of a trace. They show what the net change of a step hides, such as the first of two elections. */
export function splitTrace<S extends object>(model: Model<S>, steps: readonly Step[], where: Where): TraceMoment<S>[] {
  const { states } = replay(model, steps)
  return steps.flatMap((step, index) => {
    const before = states[index]
    const after = states[index + 1]
    if (before === undefined || after === undefined) return []
    return splitStep(model, [before, after], step, where).map((moment) => ({ ...moment, number: index + 1 }))
  })
}

/** The state in which a trace begins. Of several initial states, its first step picks one. */
export const findStart = <S extends object>(model: Model<S>, [first]: readonly TraceMoment<S>[]): S =>
  first !== undefined && isRoot(first.before) ? first.after : initialState(model)

/** The finest steps of one step. */
export function splitStep<S extends object>(
  { story }: Model<S>,
  [first, last]: readonly [S, S],
  whole: Step,
  where: Where,
): Omit<TraceMoment<S>, "number">[] {
  if (isRoot(first)) return [{ step: whole, before: first, after: last, happenings: [] }]
  const parts = story?.within?.(first, whole) ?? []
  // A step with very many parts lists only the first ones. The last of these then stands for the rest.
  const finest = parts.length === 0 ? [{ ...whole, after: last }] : parts
  return finest.map(({ action, choice, after: reached }, index) => {
    const step = { action, choice }
    const before = finest[index - 1]?.after ?? first
    const after = index === finest.length - 1 ? last : reached
    const happenings = story?.addedActions?.includes(action)
      ? [describeAddedStep(step, before, after)]
      : (story?.happenings(before, after, step, where) ?? [])
    return { step, before, after, happenings }
  })
}

/** A step of a model without a `story`: its name, and the values that it changed. */
export const formatPlainStep = ({ step, before, after }: TraceMoment<unknown>): string =>
  formatWithChanges(step, isRoot(before) ? {} : diffStates(before, after, inShort))

function describeAddedStep(step: Step, before: object, after: object): Happening {
  const ownOf = (state: object): unknown => (state as Extended<object, unknown>).own
  const changes = diffStates(ownOf(before), ownOf(after), { ...inFull, changesMax: inShort.changesMax })
  return { who: "your action", does: formatWithChanges(step, changes) }
}
