/**
 * Lets a person step through a model by hand: it lists the possible next steps, heals the faults, draws the run and
 * checks the properties. It keeps no state. Each call gets the steps so far, and replays them from the initial state.
 */
import { sameData } from "../../engine/data.ts"
import { heal } from "../../engine/healing.ts"
import { enabledSteps, type Model, type Property, replay, type Step, type Where } from "../../engine/index.ts"
import { take } from "../../engine/walk.ts"
import { checkPropertyAt } from "../trace/judge.ts"
import { type DiagramStep, drawDiagram, drawStep, healingMax, type TraceDiagram } from "./picture.ts"

/** Steps that a reader has taken and, if the faults have stopped, what happened on its own after them. */
export interface ExplorerRun {
  readonly steps: readonly Step[]
  readonly healing?: readonly Step[] | undefined
}

/** A step that is possible in some state, with what it would do. */
export type PossibleStep = Pick<DiagramStep, "step" | "name" | "kind" | "says" | "isMinor">

/** A property, and the number of the first step that violates it. */
export interface ExplorerViolation {
  readonly number: number
  readonly name: string
  readonly says: string
}

/** Runs a model for a reader, who decides what happens next. */
export interface Explorer {
  /** What could happen after these steps, without steps that change nothing. */
  next(steps: readonly Step[]): readonly PossibleStep[]
  /** The same steps, and what happens on its own once faults and users have stopped. */
  healed(steps: readonly Step[]): ExplorerRun
  draw(run: ExplorerRun): TraceDiagram
  /** The properties that a run violates. */
  judge(run: ExplorerRun): readonly ExplorerViolation[]
}

export function newExplorer<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  where: Where,
): Explorer {
  const statesOf = ({ steps, healing = [] }: ExplorerRun): readonly S[] => replay(model, [...steps, ...healing]).states
  const lastOf = (steps: readonly Step[]): S => statesOf({ steps }).at(-1) ?? model.initial
  return {
    next(steps) {
      const state = lastOf(steps)
      return enabledSteps(model, state).flatMap((enabled) => {
        const after = take(state, enabled)
        if (sameData(after, state)) return []
        const { step, name, kind, says, isMinor } = drawStep(model, [state, after], enabled, where)
        return [{ step, name, kind, says, isMinor }]
      })
    },
    healed: (steps) => ({
      steps,
      healing: heal(model, lastOf(steps), healingMax).steps.map(({ action, choice }) => ({ action, choice })),
    }),
    draw: (run) => drawDiagram(model, { ...run, where }),
    judge(run) {
      const states = statesOf(run)
      const all = [...run.steps, ...(run.healing ?? [])]
      return properties.flatMap((property) => {
        const number = findFirstViolation(property as Property<object>, states, all, isSettledFor(model, property, run))
        return number < 0 ? [] : [{ number, name: property.name, says: property.says }]
      })
    },
  }
}

/**
 * Whether a liveness property can be checked at the end of this run. The run must have gone on after its faults
 * stopped. A property that is about lasting faults also requires that none of them was repaired.
 */
function isSettledFor<S extends object>(
  { actions }: Model<S>,
  property: Property<S>,
  { healing }: ExplorerRun,
): boolean {
  if (healing === undefined || property.kind !== "afterHealing") return false
  const heals = new Set(actions.filter(({ kind }) => kind === "healing").map(({ name }) => name))
  return property.faultsStay !== true || !healing.some(({ action }) => heals.has(action))
}

/** The number of the first step that violates a property, 0 for the start, and -1 where nothing does. */
function findFirstViolation(
  property: Property<object>,
  states: readonly object[],
  steps: readonly Step[],
  isSettled: boolean,
): number {
  if (property.kind === "sometimes") return -1
  if (property.kind !== "afterHealing")
    return states.findIndex((state, at) => checkPropertyAt(property, state, states[at - 1], steps[at - 1]) !== null)
  const last = states.at(-1)
  return isSettled && last !== undefined && property.broken(last) !== null ? states.length - 1 : -1
}
