// Runs the events of a plan in one timing, and checks properties on the way. Memory does not grow with the states of a
// long run.

import type { Property, Step } from "../../engine/index.ts"
import { shownStepsMax } from "../../formats/trace/timeline.ts"
import type { DrivenState, Race, Settings } from "../language/vocabulary.ts"
import { atPlace, type WrittenEvent } from "../read/incident-file.ts"
import type { IncidentPlan } from "../resolve/resolve.ts"
import {
  type AppliedEvent,
  applyEvent,
  type EventEffect,
  isAtRest,
  type Simulation,
  settleSimulation,
} from "../run/apply-event.ts"
import { summariseEvent } from "../run/digest.ts"
import { settledTiming, type Timing } from "../run/timing.ts"
import { listExemptions } from "./exemptions.ts"
import { LossWatch, type RunLosses } from "./losses/loss-watch.ts"
import { listReportedLosses } from "./losses/reported-losses.ts"
import { type Findings, RunJudge } from "./run-judge.ts"
import { withSkippedProperties } from "./skipped-properties.ts"
import { listLostOffsets } from "./troubles/internal-topics.ts"
import { type ListedReplicas, listReplicas } from "./troubles/listed-replicas.ts"
import type { Trouble } from "./troubles/trouble.ts"
import { listStoppedProcesses, listTroubles } from "./troubles/troubles.ts"

/** What came of an event. */
export interface EventResult {
  readonly event: string
  /** Its number in the file. */
  readonly number: number
  readonly effect: EventEffect
  /** The number of steps of the run before this event. */
  readonly stepsBefore: number
  /** What the steps do not show. */
  readonly notes: readonly string[]
  /** Why the event could not happen, or null. */
  readonly impossible: string | null
}

export interface RunEvent extends EventResult {
  /** Whether its text says all about its first step, as `crash 2` does. */
  readonly standsForStep: boolean
  /** Whether a timing has let it come before the cluster had settled. */
  readonly isEarly: boolean
  readonly race: Race | undefined
  /** What it has changed in the end. */
  readonly digest: string
}

/** How a run has left the cluster. */
export interface Ending extends RunLosses {
  readonly troubles: readonly Trouble[]
  /** The processes that do not run. */
  readonly down: readonly string[]
  /** Those of the partitions that the events name, or that have a loss or a trouble. */
  readonly replicas: readonly ListedReplicas[]
}

export interface IncidentRun extends Findings {
  /** It is passed on from here, so that the code that prints endings does not load Kafka's models. */
  readonly listReportedLosses: typeof listReportedLosses
  readonly steps: readonly Step[]
  /** The initial state, and that after each step. Absent beyond `shownStepsMax`. */
  readonly states: readonly DrivenState[] | undefined
  /** Unless impossible events are skipped, the first one is the last result. */
  readonly events: readonly RunEvent[]
  readonly last: Simulation
  /** Whether it has ended at an impossible event, in a cluster that never settles, or because it was told to stop. */
  readonly isCutShort: boolean
  readonly ending: Ending
  /** The settings with which the first impossible event would have been possible. */
  readonly needs: Settings | undefined
}

export interface RunOptions {
  readonly properties: readonly Property<object>[]
  /** The properties that the user has asked about. */
  readonly named?: readonly string[]
  readonly skipsImpossible: boolean
  readonly timing?: Timing
  /** Asked before each event, with the number of events that have run. */
  readonly shouldStop?: (done: number) => boolean
}

export function runIncident(plan: IncidentPlan, options: RunOptions): IncidentRun {
  const { properties, named = [], skipsImpossible, timing = settledTiming, shouldStop } = options
  let state = plan.ample.model.initial as DrivenState
  const checked = withSkippedProperties(plan.ample, plan.file.document.data, properties)
  const judge = new RunJudge(checked, state, 0, listExemptions(plan.ample.config, named))
  const watch = new LossWatch()
  const steps: Step[] = []
  let states: DrivenState[] | undefined = [state]
  watch.see(state)
  function record(applied: AppliedEvent): Simulation {
    for (const [index, step] of applied.steps.entries()) {
      const after = applied.states[index] as DrivenState
      judge.see(state, after, step)
      watch.see(after)
      steps.push(step)
      states?.push(after)
      state = after
    }
    if (steps.length > shownStepsMax) states = undefined
    return applied.after
  }

  const events: RunEvent[] = []
  let last = record(plan.start)
  let isCutShort = false
  let isUnsettled = plan.start.isUnsettled
  let needs: Settings | undefined
  for (const [index, event] of plan.events.entries()) {
    isCutShort = isUnsettled || shouldStop?.(index) === true
    if (isCutShort) break
    const applied = atPlace(plan.file.document, event.path, () => applyEvent(last, event, timing.get(index)))
    events.push(toRunEvent(event, last, applied, steps.length))
    last = record(applied)
    needs ??= applied.needs
    isUnsettled = applied.isUnsettled
    isCutShort = isUnsettled || (applied.effect === "impossible" && !skipsImpossible)
    if (isCutShort) break
  }
  // The run may have ended within a list, or in a pause that was cut short.
  if (!isUnsettled && (isCutShort || !isAtRest(last))) {
    const settled = settleSimulation(last)
    last = record(settled)
    isCutShort ||= settled.isUnsettled
  }
  const losses = watch.losses()
  const troubles = [...listTroubles(last), ...listLostOffsets(last.state, last.setup.config, steps)]
  const replicas = listReplicas(plan, last.state, losses.lost, troubles)
  const ending = { ...losses, troubles, down: listStoppedProcesses(last), replicas }
  return {
    listReportedLosses,
    ...judge.finish(last, steps, losses.lost, !isCutShort),
    steps,
    states,
    events,
    last,
    isCutShort,
    ending,
    needs,
  }
}

function toRunEvent(event: WrittenEvent, before: Simulation, applied: AppliedEvent, stepsBefore: number): RunEvent {
  const { effect, reason, waited } = applied
  const why = { needless: [`nothing changes, because ${reason}`], failed: [`${reason}`], impossible: [], happened: [] }
  const [own, another] = applied.steps.slice(waited).filter(({ definition }) => definition.kind !== "protocol")
  const subject = Object.values(Object(own?.choice)).join()
  return {
    event: event.text,
    number: event.number,
    effect,
    stepsBefore: stepsBefore + waited,
    notes: [...why[effect], ...applied.notes],
    impossible: effect === "impossible" ? reason : null,
    standsForStep:
      event.step === undefined &&
      event.race === undefined &&
      own === applied.steps[waited] &&
      another === undefined &&
      subject !== "" &&
      event.args.join() === subject,
    isEarly: before.isEarly,
    race: event.race,
    digest: summariseEvent(before.state, applied.after.state),
  }
}
