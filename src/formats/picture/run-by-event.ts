/** Draws an incident that has too many steps for a page. Each event is one row, with the state in which it ends. */
import type { Model, Step, Where } from "../../engine/index.ts"
import { formatCount } from "../../support/text.ts"
import { selectLegend } from "../trace/legend.ts"
import type { LossStep } from "../trace/timeline.ts"
import { labelBlankLanes } from "./blank-lanes.ts"
import { findLanes } from "./lanes.ts"
import type { DiagramStep } from "./picture.ts"
import { type DrawnRun, groupLosses, type StepHarm } from "./run.ts"

export interface RunByEvent {
  /** The state before the first event, and that after each. */
  readonly states: readonly object[]
  /** `digest` says what an event has changed in the end. */
  readonly events: readonly { readonly title: string; readonly digest: string; readonly steps: readonly Step[] }[]
  /** Here and in `losses`, `step` is the number of an event, and not of a step of the model. */
  readonly violation: StepHarm | undefined
  readonly losses: readonly LossStep[]
}

export function drawRunByEvent(
  { model: { story }, where }: { readonly model: Model<object>; readonly where: Where },
  { states, events, violation, losses }: RunByEvent,
): DrawnRun {
  const summaries = states.map((state) => story?.summary(state, where) ?? {})
  const steps = events.map(
    ({ title, digest, steps: [step = { action: title, choice: {} }], steps: { length } }, at): DiagramStep => ({
      number: at + 1,
      part: "steps",
      kind: "workload",
      says: digest === "" ? "no leader and no ISR has changed" : digest,
      isMinor: digest === "",
      isRoutine: false,
      arrows: [],
      actors: [],
      summary: summaries[at + 1] ?? {},
      step,
      name: formatCount(length, "step"),
      changes: {},
    }),
  )
  const legend = selectLegend(story, states.at(-1) as object)
  const picture = { ...findLanes(summaries, steps), start: summaries[0] ?? {}, steps, ...(legend && { legend }) }
  return {
    picture: labelBlankLanes(picture),
    sections: events.map(({ title }, after) => ({ title, after, isFolded: false, isEvent: true })),
    harms: [...(violation ? [violation] : []), ...groupLosses(losses)],
    isByEvent: true,
  }
}
