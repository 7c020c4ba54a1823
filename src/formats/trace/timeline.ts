/**
 * Condenses a trace into the few lines that a reader needs. The model's `story` describes each step as happenings,
 * which are clauses such as "broker 1 crashes". A step with only minor happenings shares the line of the next important
 * step, and a step with several leader changes is split into several lines. The result is data, which timeline-table.ts
 * lays out. In an incident, which is a list of events that a user has written, each event is a heading above its steps.
 */
import { type Happening, initialState, type Model, type Step, type Summary, type Where } from "../../engine/index.ts"
import { isRoot } from "../../engine/initial-states.ts"
import { groupBy } from "../../support/collections.ts"
import { describeEndlessWait } from "./endless-wait.ts"
import { withLateMessages } from "./late-messages.ts"
import { selectLegend } from "./legend.ts"
import { findStart, formatPlainStep, isMajor, splitTrace, type TraceMoment, withoutRoutine } from "./moments.ts"
import { describeRuleDifferences } from "./rule-differences.ts"
import { formatSentence } from "./sentence.ts"
import { formatTraceStep } from "./steps.ts"
import { formatSubject, formatWhere } from "./where.ts"

/** An event of an incident, as a line before its steps. */
export interface EventHeading {
  /** The number of steps before it. */
  readonly after: number
  readonly text: string
  /** Whether it can take the place of its first step, if nothing else happens in that. */
  readonly standsForStep: boolean
}

/** The step that loses a record for good. A transaction of ZooKeeper has no partition. */
export interface LossStep {
  readonly record: string
  readonly partition: string | null
  readonly step: number
}

/** The steps of a trace and, for a liveness property, the steps that follow once faults have stopped. */
export interface TraceParts {
  readonly steps: readonly Step[]
  readonly healing?: readonly Step[] | undefined
  readonly loop?: readonly Step[] | undefined
  /** The steps of an incident that follow the violation. */
  readonly later?: readonly Step[] | undefined
  /** For an incident. Its timeline leaves out routine, and the steps before the first event. */
  readonly events?: readonly EventHeading[] | undefined
  /** Whether the property is violated. By default it is. */
  readonly isBroken?: boolean
  readonly where: Where
  /** The name of the property. */
  readonly property?: string | undefined
}

/** One line of a timeline: some steps, and a summary of the state after them. */
export interface TimelineLine {
  /** Numbers of the first and the last of the steps. */
  readonly first: number
  readonly last: number
  readonly says: string
  readonly summary: Summary
  /** Whether the steps only delivered or prepared something. */
  readonly isMinor: boolean
  /** Set on the heading of an event. It has a summary only if it stands for a step. */
  readonly isHeading?: true
}

/** A trace in as few lines as a reader needs. */
export interface TraceTimeline {
  readonly start: Summary
  readonly steps: readonly TimelineLine[]
  readonly healing: readonly TimelineLine[]
  readonly loop: readonly TimelineLine[]
  readonly later?: readonly TimelineLine[]
  readonly end: Summary
  /** Whether the timeline continues after faults have stopped, even if nothing more happens. */
  readonly isHealed: boolean
  /** Whether it is about a `leadsTo` property, so that faults and workload never stop. */
  readonly isEndlessWait?: boolean
  /** The processes that the property is about: `client 1`. */
  readonly subjects: readonly string[]
  /** Where the property is violated, and why. */
  readonly place: string
  readonly reasons: readonly string[]
  readonly legend: string | undefined
}

/** An incident shows its steps up to this number. Beyond it, nobody would read them, and their states would fill the memory. */
export const shownStepsMax = 2_000

/** The most steps that are shown after the faults have stopped. A system that never settles has thousands. */
export const healingMax = 100

/** Builds the timeline of a trace from the `story` of its model; without one, every step has a line with what it changed. */
export function buildTimeline<S extends object>(model: Model<S>, parts: TraceParts): TraceTimeline {
  const { story } = model
  const { steps, where, loop = [], later = [], property = "", events } = parts
  const healing = (parts.healing ?? []).slice(0, loop.length > 0 ? undefined : healingMax)
  const isStall = parts.healing !== undefined || loop.length > 0
  // Whether the last step gets a line even if it is minor. It does, except in an incident in which that step violates
  // nothing.
  const needsLast = events === undefined || (parts.isBroken !== false && !isStall)
  const all = withLateMessages(model, splitTrace(model, [...steps, ...healing, ...loop, ...later], where), where)
  // An incident hides its routine happenings, except in the violating step.
  const moments = events === undefined ? all : withoutRoutine(all, needsLast ? steps.length : undefined)
  const byStep = [...groupBy(moments, ({ number }) => number).values()]
  const summary = (state: S): Summary => story?.summary(state, where) ?? {}
  /** The lines of the steps from one index up to another. */
  const lines = (from: number, to: number, isNeeded: (index: number) => boolean): readonly TimelineLine[] => {
    const some = byStep.slice(from, to)
    if (story === undefined) return some.map(([moment]) => plainLine(moment))
    const rows = some.flatMap((ofStep, index) => buildRows(ofStep, isNeeded(from + index)))
    return mergeRows(rows, from + 1, summary)
  }
  const isLast = (index: number): boolean => needsLast && index === steps.length - 1
  const linesOfEvents = (headings: readonly EventHeading[], from: number, to: number): readonly TimelineLine[] => [
    ...lines(from, headings[0]?.after ?? to, isLast),
    ...headings.flatMap(({ after, text, standsForStep }, index) => {
      const own = byStep[after]?.flatMap(({ happenings }) => happenings.filter(isMajor))
      // A heading takes the place of its first step if that has only one major happening. `last` is then the final
      // moment of that step.
      const last = standsForStep && own?.length === 1 && !isLast(after) ? byStep[after]?.at(-1) : undefined
      const heading = {
        first: after + 1,
        last: last?.number ?? after,
        says: text,
        summary: last ? summary(last.after) : {},
      }
      return [
        { ...heading, isMinor: false, isHeading: true } as const,
        ...lines(heading.last, headings[index + 1]?.after ?? to, isLast),
      ]
    }),
  ]
  const [first = { after: 0 }] = events ?? []
  // The steps before an incident's first event only set up the cluster. They are hidden, unless the violation is among
  // them.
  const hidden = first.after < steps.length || !needsLast ? first.after : 0
  // The events up to the violation, and those after it.
  const early = events?.filter(({ after }) => after < steps.length || !needsLast) ?? []
  const late = events?.slice(early.length) ?? []
  const wait = describeEndlessWait(where, loop.length > 0)
  const count = steps.length + healing.length + loop.length
  const end = moments.findLast(({ number }) => number <= count)?.after ?? initialState(model)
  return {
    start: summary(byStep[hidden - 1]?.at(-1)?.after ?? findStart(model, moments)),
    steps: linesOfEvents(early, hidden, steps.length),
    healing: lines(steps.length, steps.length + healing.length, () => false),
    loop: lines(steps.length + healing.length, count, () => true),
    ...(later.length + late.length > 0 && { later: linesOfEvents(late, count, count + later.length) }),
    end: summary(end),
    isHealed: parts.healing !== undefined,
    isEndlessWait: wait !== undefined,
    subjects: Object.entries(where).map(([name, value]) => formatSubject(name, value)),
    place: wait === undefined ? (story?.place?.(end, where, property) ?? formatWhere(where)) : "",
    reasons: [
      ...(wait === undefined ? [] : [wait]),
      ...(isRoot(end) ? ["This is the first of the initial states."] : []),
      ...describeRuleDifferences(model, [...steps, ...healing, ...loop], isStall),
      ...(wait === undefined ? (story?.reasons?.(end, where, property, isStall) ?? []) : []),
    ],
    legend: selectLegend(story, moments.at(-1)?.after ?? end),
  }
}

const plainLine = <S>(moment: TraceMoment<S>): TimelineLine => ({
  first: moment.number,
  last: moment.number,
  says: formatPlainStep(moment),
  summary: {},
  isMinor: false,
})

/** What a line tells, and the last of its moments. */
interface Row<S> {
  readonly happenings: readonly Happening[]
  readonly end: TraceMoment<S>
}

/** A step gets a row for each leader change (`isTurn`). If only minor things happen in it, it gets none, unless it is needed. */
function buildRows<S>(moments: readonly [TraceMoment<S>, ...TraceMoment<S>[]], isNeeded: boolean): readonly Row<S>[] {
  const hasTurn = (happenings: readonly Happening[]): boolean => happenings.some(({ isTurn }) => isTurn)
  const rows: Row<S>[] = []
  for (const end of moments) {
    const last = rows.at(-1)
    const happenings = end.happenings.filter(isMajor)
    if (last === undefined || (hasTurn(last.happenings) && hasTurn(happenings))) rows.push({ happenings, end })
    else rows[rows.length - 1] = { happenings: [...last.happenings, ...happenings], end }
  }
  if (rows.some(({ happenings }) => happenings.length > 0)) return rows
  return isNeeded ? rows.map(({ end }) => ({ happenings: moments[0].happenings, end })) : []
}

/** Steps without a row share the line of the next row. Neighbours in which the same thing happened share one too. */
function mergeRows<S>(rows: readonly Row<S>[], from: number, summary: (state: S) => Summary): readonly TimelineLine[] {
  const merged: Row<S>[] = []
  for (const row of rows) {
    const happenings = [...(merged.at(-1)?.happenings ?? []), ...row.happenings]
    if (new Set(happenings.map(({ does }) => does)).size === 1) merged.splice(-1, 1, { ...row, happenings })
    else merged.push(row)
  }
  return merged.map(({ happenings, end }, index) => ({
    first: Math.min((merged[index - 1]?.end.number ?? from - 1) + 1, end.number),
    last: end.number,
    says: happenings.length === 0 ? formatTraceStep(end.step) : formatSentence(happenings),
    summary: summary(end.after),
    isMinor: !happenings.some(isMajor),
  }))
}
