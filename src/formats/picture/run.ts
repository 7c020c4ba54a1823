/**
 * Draws a whole run for the HTML page. Unlike an image, a page has room for every step, because it can fold them. So
 * this adds what a reader needs to find the way: the sections of the run, and the steps that do harm.
 */
import type { Model, Where } from "../../engine/index.ts"
import { groupBy } from "../../support/collections.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { formatCount, formatList } from "../../support/text.ts"
import { buildTimeline, type LossStep } from "../trace/timeline.ts"
import { formatWhereAndWhy } from "../trace/timeline-table.ts"
import { labelBlankLanes } from "./blank-lanes.ts"
import { type DiagramParts, drawDiagram, type TraceDiagram } from "./picture.ts"

/** Steps under one heading, up to the next section. */
export interface RunSection {
  readonly title: string
  /** The number of steps before it. */
  readonly after: number
  /** Whether its routine steps are folded at first. */
  readonly isFolded: boolean
  /** Set if it is an event of an incident. */
  readonly isEvent?: boolean
}

/** A step that violates a property, or loses records. */
export interface StepHarm {
  readonly step: number
  /** `✗` for a violation, and `!` for a loss. */
  readonly mark: "✗" | "!"
  /** `r4 and r6 of orders-0 are lost`. */
  readonly says: string
  /** Where the property is violated, and why. */
  readonly details?: readonly string[]
  readonly partition?: string
  readonly records?: readonly string[]
}

export interface DrawnRun {
  readonly picture: TraceDiagram
  readonly sections: readonly RunSection[]
  /** The violation comes first, and then the losses in their order. */
  readonly harms: readonly StepHarm[]
  /** Set if each of the picture's steps is a whole event. */
  readonly isByEvent?: true
}

interface RunParts extends DiagramParts {
  /** The model whose story explains the violation. */
  readonly model: Model<object>
  readonly property: string
  readonly isBroken: boolean
  readonly losses?: readonly LossStep[] | undefined
}

/** `focus` decides which partitions the diagram shows. They can be more than those of the violation. */
export function drawRun(focus: { readonly model: Model<object>; readonly where: Where }, parts: RunParts): DrawnRun {
  const { steps, later = [], events = [], losses = [] } = parts
  // Without `events`, `drawDiagram` keeps the routine happenings, which the page folds instead.
  const whole = { ...parts, where: focus.where, steps: [...steps, ...later], events: undefined }
  const picture = labelBlankLanes(drawDiagram(focus.model, whole))
  const last = picture.steps.length
  const sections = [
    ...((events[0]?.after ?? 0) > 0 ? [{ title: "Before the first event", after: 0, isFolded: true }] : []),
    ...events.map(({ after, text }) => ({ title: text, after, isFolded: true, isEvent: true })),
    ...listEndings(picture, parts),
  ]
  const harms = [
    ...(parts.isBroken ? [describeViolation(parts, last - later.length)] : []),
    ...groupLosses(losses.filter(({ step }) => step <= last)),
  ]
  return { picture, sections, harms }
}

/** A longer healing is folded. */
const unfoldedStepsMax = 20

function createHealingSection(after: number, count: number, unsettledAfter: number | undefined): RunSection {
  const unsettled =
    unsettledAfter === undefined ? "" : `, and has not settled after ${formatCount(unsettledAfter, "step")}`
  const title = `Faults stop here. The system continues on its own${unsettled}`
  return { title, after, isFolded: count > unfoldedStepsMax }
}

function listEndings({ steps }: TraceDiagram, { unsettledAfter }: RunParts): readonly RunSection[] {
  const healing = steps.filter(({ part }) => part === "healing")
  const loop = steps.find(({ part }) => part === "loop")
  return [
    ...(healing[0] ? [createHealingSection(healing[0].number - 1, healing.length, unsettledAfter)] : []),
    ...(loop ? [{ title: "These steps repeat forever", after: loop.number - 1, isFolded: false }] : []),
  ]
}

function describeViolation(parts: RunParts, step: number): StepHarm {
  const { model, property, where } = parts
  const lines = formatWhereAndWhy(buildTimeline(model, { ...parts, later: [] }), Number.POSITIVE_INFINITY)
  return markViolation(
    step,
    property,
    where,
    lines.map((line) => line.trim()),
  )
}

export const markViolation = (step: number, property: string, where: Where, details: readonly string[]): StepHarm => ({
  step,
  mark: "✗",
  says: `${property} is violated`,
  details,
  ...(typeof where.partition === "string" && { partition: where.partition }),
})

/** So many records of one step are named. */
const recordsMax = 6

export const groupLosses = (losses: readonly LossStep[]): readonly StepHarm[] =>
  [...groupBy(losses, ({ step, partition }) => `${step} ${partition}`).values()].map((group) => {
    const [{ step, partition }] = group
    const records = group.map(({ record }) => record)
    const names = records.length > recordsMax ? joinTruncated(records, recordsMax) : formatList(records)
    const says = `${names}${partition === null ? "" : ` of ${partition}`} ${records.length === 1 ? "is" : "are"} lost`
    return { step, mark: "!", says, records, ...(partition !== null && { partition }) }
  })
