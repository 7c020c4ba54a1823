/**
 * Lets a reader step through a model by hand: it lists the possible next steps, lets the system settle, and shows the
 * run with its report. It keeps no state. Each call gets the steps so far, and replays them from the initial state.
 */
import { systems } from "../../../properties/systems.ts"
import { sameData } from "../../engine/data.ts"
import { trackerIfLarge } from "../../engine/incremental/step-tracker.ts"
import { enabledSteps, replay, type Step } from "../../engine/index.ts"
import { take } from "../../engine/walk.ts"
import { type DiagramStep, drawStep } from "../../formats/picture/picture.ts"
import type { DrawnRun } from "../../formats/picture/run.ts"
import type { TraceData } from "../../formats/trace/trace.ts"
import type { TracePage } from "../page-data.ts"
import type { PageReport } from "../page-report.ts"
import { drawOwnRun } from "./draw.ts"
import { judgeOwnRun } from "./judge.ts"
import { describeOwnRun } from "./report.ts"
import { settle } from "./settle.ts"

/** How a reader has left the run of a page. */
export interface Departure {
  /** The number of steps that are kept of that run. */
  readonly after: number
  readonly taken: readonly Step[]
  /** Whether faults and users stop then, and the system continues on its own. */
  readonly settles: boolean
}

export interface OwnRun {
  readonly departure: Departure
  readonly run: DrawnRun
  readonly report: PageReport
  readonly trace: TraceData
}

/** A step that is possible in some state, with what it would do. */
export type PossibleStep = Pick<DiagramStep, "step" | "name" | "kind" | "says" | "isMinor">

/** Runs a model for a reader, who decides what happens next. */
export interface Explorer {
  /** What could happen after these steps, without steps that change nothing. */
  next(steps: readonly Step[]): readonly PossibleStep[]
  /** Undefined if a step is impossible. */
  follow(departure: Departure): OwnRun | undefined
}

/** Runs the model of a page, with the configuration of its trace. Undefined if that needs a user's code, or the page lacks the steps. */
export function createExplorer(page: TracePage): Explorer | undefined {
  const { config, where, needsModule } = page.model
  const system = systems.find(({ name }) => name === page.model.system)
  if (system === undefined || needsModule || page.run.isByEvent) return undefined
  const built = system.model(config)
  // In a large model, a tracker speeds up the search for enabled steps while the system settles.
  const model = { ...built, tracker: trackerIfLarge(built) }
  const on = { system, model, page }
  return {
    next(steps) {
      const state = replay(model, steps).states.at(-1) ?? model.initial
      return enabledSteps(model, state).flatMap((enabled) => {
        const after = take(state, enabled)
        if (sameData(after, state)) return []
        const { step, name, kind, says, isMinor } = drawStep(model, [state, after], enabled, where)
        return [{ step, name, kind, says, isMinor }]
      })
    },
    follow(departure) {
      const { after, taken, settles } = departure
      const kept = page.run.picture.steps.slice(0, after).map(({ step }) => step)
      const steps = [...kept, ...taken]
      const { kind, states } = replay(model, steps)
      if (kind === "refused" || kept.length < after) return undefined
      const settling = settles ? settle(on, states.at(-1) as object) : undefined
      const judged = judgeOwnRun(on, [...steps, ...(settling?.steps ?? [])], settles)
      const title = `Faults and users stop, and the system ${settling?.isSettled ? "settles" : "does not settle"}`
      const sections = [
        ...page.run.sections.filter((section) => section.after < after),
        ...(taken.length > 0 ? [{ title: "Your steps", after, isFolded: false }] : []),
        ...(settles ? [{ title, after: steps.length, isFolded: true }] : []),
      ]
      const report = describeOwnRun(judged, settles, page.report.basis)
      return { departure, run: drawOwnRun(page, judged.replayed, sections), report, trace: judged.trace }
    },
  }
}
