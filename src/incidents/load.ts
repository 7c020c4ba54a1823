// Turns an incident, which lists only faults and requests, into an ordinary trace: with every protocol step, with the
// budgets that its events spend, and with a property. So everything that takes a trace takes an incident.

import { trackerIfLarge } from "../engine/incremental/step-tracker.ts"
import { isNotice, type Property, type Where } from "../engine/index.ts"
import { replacedRules } from "../formats/spec/extension.ts"
import { listGuaranteedProperties } from "../formats/spec/known-bugs.ts"
import { propertiesByName } from "../formats/spec/system.ts"
import type { Trace } from "../formats/trace/read.ts"
import type { TraceStep } from "../formats/trace/trace.ts"
import { invariant } from "../support/errors.ts"
import { formatCount } from "../support/text.ts"
import type { SpecDocument } from "../support/yaml/document.ts"
import { voterDiskExemptions, withExemptions } from "./judge/exemptions.ts"
import { type IncidentRun, runIncident } from "./judge/judge-incident.ts"
import { listLossSteps } from "./judge/losses/loss-watch.ts"
import { standInsOf } from "./judge/troubles/real-cluster.ts"
import type { DrivenState } from "./language/vocabulary.ts"
import { readIncidentFile } from "./read/incident-file.ts"
import { focusTimeline, type TimelineFocus } from "./report/timeline-focus.ts"
import { type IncidentPlan, type PlanOptions, planIncident } from "./resolve/resolve.ts"

/** A run of an incident as a trace. */
export interface IncidentTrace extends Trace {
  readonly incident: Incident
}

export interface Incident extends IncidentRun {
  readonly plan: IncidentPlan
  /** Whether the file names no property. The trace then has the first that is violated, or else any. */
  readonly checksAll: boolean
  /** Unknown in a run that is too long to show. */
  readonly lossSteps: ReturnType<typeof listLossSteps> | undefined
  /** For the states that the page of such a run shows. */
  readonly listLossSteps: typeof listLossSteps
  /** It is passed on from here, so that the code that prints timelines does not load Kafka's models. */
  readonly focusTimeline: (trace: IncidentTrace, where: Where, isBroken: boolean) => TimelineFocus
}

export interface LoadOptions extends PlanOptions {
  /** Called before each event of a run. */
  readonly onEvent?: (done: number, all: number) => void
}

/** Reads an incident, and runs it with a settled cluster between its events. */
export function loadIncident(document: SpecDocument, options: LoadOptions): IncidentTrace {
  const file = readIncidentFile(document, options.systems)
  const { system } = file
  function runWith(more: Pick<PlanOptions, "needs" | "reducesFor">): {
    readonly plan: IncidentPlan
    readonly run: IncidentRun
  } {
    const plan = planIncident(file, { ...options, ...more })
    const { config } = plan.ample
    // Some notices need a configuration that tracks more data.
    const watched = system.watched?.(config) ?? config
    const notices = system.properties(watched).filter(isNotice)
    const others =
      file.property === undefined ? listGuaranteedProperties([], system, config).filter((one) => !isNotice(one)) : []
    const shouldStop = (done: number): boolean => {
      options.onEvent?.(done, plan.events.length)
      return false
    }
    // Changed settings or rules may rule an event out. The rest of the incident still shows whether they help.
    const skipsImpossible = options.overrides.length > 0 || replacedRules(system).length > 0
    return { plan, run: runIncident(plan, { properties: [...others, ...notices], skipsImpossible, shouldStop }) }
  }
  // An impossible event may name the settings with which it would be possible. The incident then runs again with them.
  let { plan, run } = runWith({})
  const { needs } = run
  if (needs !== undefined) ({ plan, run } = runWith({ needs }))
  // Only a run shows which broker an event such as `crash leader` hits, and so which kinds of partitions there are.
  for (let round = 0; round < roundsMax && lacksStandIns(run); round += 1)
    ({ plan, run } = runWith({ needs, reducesFor: run.last.past }))
  return toTrace(plan, run, file.property ?? run.violations[0]?.property)
}

/** With ZooKeeper, another choice of brokers can have another controller. */
const roundsMax = 3

const lacksStandIns = ({ isCutShort, last }: IncidentRun): boolean =>
  !isCutShort && last.setup.reduction?.missing.length === 0 && standInsOf(last)?.isComplete === false

/** A run as a trace about a property. */
export function toTrace(plan: IncidentPlan, run: IncidentRun, name: string | undefined): IncidentTrace {
  const { file } = plan
  const trace = plan.withSpentBudgets(run.last.state)
  const { system, config, model } = trace
  // The ample budgets allow more than the events have done, so some of their properties had nothing to check.
  const applicable = listGuaranteedProperties([], system, config)
  const applies = (one: string): boolean => applicable.some((property) => property.name === one)
  const all = [trace.property, ...propertiesByName(system, config)]
  const property =
    name === undefined ? applicable.find(isInvariant) : (all.find((one) => one.name === name) ?? trace.property)
  invariant(property, "every model with events has an invariant")
  const tracker = trackerIfLarge(model)
  return {
    ...trace,
    ...(tracker && { model: { ...model, tracker } as Trace["model"] }),
    property:
      file.property === undefined ? withExemptions(property, [...voterDiskExemptions, ...run.exemptions]) : property,
    data: {
      ...trace.data,
      property: property.name,
      says: file.about ?? formatCount(plan.events.length, "event"),
      where: file.vocabulary.focus(model.initial as DrivenState, config),
      steps: run.steps.map(({ action, choice }) => ({ action, choice })) as TraceStep[],
    },
    incident: {
      ...run,
      checked: run.checked.filter(applies),
      exempt: run.exempt.filter(applies),
      plan,
      checksAll: file.property === undefined,
      lossSteps: run.states && listLossSteps(run.states),
      listLossSteps,
      focusTimeline,
    },
  }
}

const isInvariant = ({ kind }: Property<object>): boolean => kind === "always" || kind === "alwaysNext"
