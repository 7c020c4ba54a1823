/**
 * Turns a trace into the data of a sequence diagram, which renderers then draw. It replays the steps, and asks the
 * model's `story` for a sentence about each step and for a summary of each state. The columns of the summary that
 * belong to processes become lanes, and the others become facts. A moment is a step, or one of the substeps of a
 * compound step. The moments of a step are drawn together.
 */
import type { ActionKind, Model, Step, Summary, Where } from "../../engine/index.ts"
import { groupBy } from "../../support/collections.ts"
import { diffStates, inFull, type StateChanges } from "../trace/changes.ts"
import { describeEndlessWait } from "../trace/endless-wait.ts"
import { withLateMessages } from "../trace/late-messages.ts"
import { findLateDeliveries } from "../trace/lateness.ts"
import { selectLegend } from "../trace/legend.ts"
import {
  findStart,
  formatPlainStep,
  isMajor,
  splitStep,
  splitTrace,
  type TraceMoment,
  withoutRoutine,
} from "../trace/moments.ts"
import { formatSentence } from "../trace/sentence.ts"
import { formatTraceStep } from "../trace/steps.ts"
import { healingMax, type TraceParts } from "../trace/timeline.ts"
import { assignTracks, type DrawnArrow, drawArrowsAt, type MessageTrack, mergeArrows } from "./arrows.ts"
import { findLanes } from "./lanes.ts"

/** The part of a trace that a step is in: what led to the violation, what healed after that, or what repeats forever. */
export type TracePart = "steps" | "healing" | "loop"

/** A step as the lanes show it. */
export interface DrawnStep {
  /** From 1. */
  readonly number: number
  readonly part: TracePart
  readonly kind: ActionKind
  /** What happened, in a sentence. */
  readonly says: string
  /** Whether it only delivered or prepared something. */
  readonly isMinor: boolean
  readonly arrows: readonly DrawnArrow[]
  /** The late messages that wait from before the step until after it. */
  readonly waiting?: readonly MessageTrack[]
  readonly summary: Summary
  /** Lines of a user's text, to show below the sentence. */
  readonly notes?: readonly string[]
  /** The events of an incident that come before it. */
  readonly headings?: readonly string[]
  /** Set if it violates the property or loses a record, in a diagram that goes on after it. */
  readonly isMarked?: boolean
}

/** One step of a trace, with all that a reader can see of it. */
export interface DiagramStep extends DrawnStep {
  readonly step: Step
  /** The step by name, with its choice. */
  readonly name: string
  /** The processes that the step was about: `broker 1`. */
  readonly actors: readonly string[]
  /** Whether all that it did is minor, or is part of every such event, as a registration is of a restart. */
  readonly isRoutine: boolean
  readonly changes: StateChanges
}

/** A trace as a diagram: a lane for each process, and the messages between them. It is plain data. */
export interface TraceDiagram<S extends DrawnStep = DiagramStep> {
  readonly lanes: readonly string[]
  /** What the summary says of the whole system: leader, ISR. */
  readonly facts: readonly string[]
  readonly start: Summary
  readonly startNotes?: readonly string[]
  readonly steps: readonly S[]
  readonly legend?: string
  /** For a `leadsTo` property: why the run violates it. */
  readonly endlessWait?: string
  /** For an incident: the events after the last step, and how it has ended. */
  readonly ending?: { readonly headings: readonly string[]; readonly sentences: readonly string[] }
}

export interface DiagramParts extends TraceParts {
  /** Set if the system never settled after faults had stopped. Only the first of those steps are drawn then. */
  readonly unsettledAfter?: number | undefined
}

/** Draws a trace from the `story` of its model. */
export function drawDiagram<S extends object>(model: Model<S>, parts: DiagramParts): TraceDiagram {
  const { steps, where, healing = [], loop = [] } = parts
  const healed = loop.length > 0 || parts.unsettledAfter === undefined ? healing : healing.slice(0, healingMax)
  const plain = splitTrace(model, [...steps, ...healed, ...loop], where)
  // Adds the clauses that say when a late message was sent, and when it arrived.
  const all = withLateMessages(model, plain, where)
  // Only an incident has `events`. Its diagram hides the routine happenings of every step.
  const moments = parts.events === undefined ? all : withoutRoutine(all, undefined)
  const late = assignTracks(findLateDeliveries(model, plain, where), moments)
  const partOf = (number: number): TracePart =>
    number <= steps.length ? "steps" : number <= steps.length + healed.length ? "healing" : "loop"
  const drawn = [...groupBy(moments, ({ number }) => number)].map(([number, ofStep]): DiagramStep => {
    const first = moments.indexOf(ofStep[0])
    const passing = late.filter(({ sent, ended }) => sent < first && ended >= first + ofStep.length)
    return {
      ...drawMoments(model, ofStep, where),
      number,
      part: partOf(number),
      arrows: mergeArrows(ofStep.flatMap((_, index) => drawArrowsAt(moments, first + index, late))),
      waiting: passing.map(({ track }) => track),
    }
  })
  const start = model.story?.summary(findStart(model, plain), where) ?? {}
  const legend = selectLegend(model.story, plain.at(-1)?.after ?? findStart(model, plain))
  const endlessWait = describeEndlessWait(where, loop.length > 0)
  return {
    ...findLanes([start, ...drawn.map(({ summary }) => summary)], drawn),
    start,
    steps: drawn,
    ...(legend && { legend }),
    ...(endlessWait && { endlessWait }),
  }
}

/** What a reader sees of one step that stands alone, so that no message is late. */
export function drawStep<S extends object>(
  model: Model<S>,
  states: readonly [S, S],
  step: Step,
  where: Where,
): Omit<DiagramStep, "number" | "part"> {
  const moments = splitStep(model, states, step, where).map((moment) => ({ ...moment, number: 1 }))
  const arrows = mergeArrows(moments.flatMap((_, now) => drawArrowsAt(moments, now, [])))
  return { ...drawMoments(model, moments as [TraceMoment<S>, ...TraceMoment<S>[]], where), arrows }
}

/** The words and the changes of a step, from its moments. The first one has the name of the step. */
function drawMoments<S extends object>(
  model: Model<S>,
  moments: readonly [TraceMoment<S>, ...TraceMoment<S>[]],
  where: Where,
): Omit<DiagramStep, "number" | "part" | "arrows"> {
  const [{ step, before, happenings }] = moments
  const { after } = moments.at(-1) ?? moments[0]
  const major = moments.flatMap((moment) => moment.happenings.filter(isMajor))
  const shown = major.length > 0 ? major : happenings.slice(0, 1)
  const byName = model.story === undefined ? formatPlainStep(moments[0]) : formatTraceStep(step)
  return {
    step,
    name: formatTraceStep(step),
    kind: model.actions.find(({ name }) => name === step.action)?.kind ?? "protocol",
    says: shown.length === 0 ? byName : formatSentence(shown),
    isMinor: major.length === 0 && model.story !== undefined,
    isRoutine: major.every(({ isRoutine }) => isRoutine) && model.story !== undefined,
    actors: [...new Set(major.map(({ who }) => laneOf(who)))],
    summary: model.story?.summary(after, where) ?? {},
    changes: diffStates(before, after, inFull),
  }
}

/** `the controller` → `controller`. A coordinator with a number is a part of that broker. */
const laneOf = (who: string): string =>
  who.replace(/^coordinator (?=\d)/, "broker ").replace(/^the (new (?=coordinator))?/, "")
