// Reads an incident file, or a trace whose faults and requests are its events. Nothing here needs the model's state.

import * as z from "zod"
import { noDeadlockIn, type Step } from "../../engine/index.ts"
import { incidentMigrations } from "../../formats/migrations/incident/index.ts"
import { refuseClusterKey } from "../../formats/spec/cluster-source.ts"
import { withImpliedModel } from "../../formats/spec/resolve-cluster.ts"
import { findSystem } from "../../formats/spec/scenario.ts"
import type { System } from "../../formats/spec/system.ts"
import { isChangePlan } from "../../formats/stored/file-kind.ts"
import { openStored, readFormatNumber } from "../../formats/stored/open.ts"
import { listsEvents } from "../../formats/trace/read.ts"
import { formatTraceStep } from "../../formats/trace/steps.ts"
import { eventSchema, eventsMax, incidentSchema, traceSchema } from "../../formats/trace/trace.ts"
import { isRecord } from "../../support/collections.ts"
import type { QuorateError } from "../../support/errors.ts"
import { type DataPath, formatPath, inputError } from "../../support/problem.ts"
import { formatList, formatNumber } from "../../support/text.ts"
import { checkDocument, validateData } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { vocabularies } from "../events/vocabularies.ts"
import { parseEvent, splitEvents } from "../language/event-text.ts"
import { type DrivenState, type EventWord, InvalidEvent, type Vocabulary } from "../language/vocabulary.ts"
import { drivenModelNames } from "../model-names.ts"
import type { PlannedEvent } from "../run/apply-event.ts"

/** The broker or server that leads at the start, or one broker for each topic. */
export type FirstLeader = number | Readonly<Record<string, number>>

/** An event with its place in the file. The events of a list have a number each, and the first event has 1. */
export type WrittenEvent = PlannedEvent & { readonly number: number; readonly path: DataPath }

export interface IncidentFile {
  readonly document: SpecDocument
  /** The same document as a trace without steps. */
  readonly asTrace: SpecDocument
  readonly system: System
  readonly vocabulary: Vocabulary<DrivenState>
  readonly about: string | undefined
  readonly property: string | undefined
  readonly leader: FirstLeader | undefined
  readonly events: readonly WrittenEvent[]
  /**
   * The events that a simulation may get later. Its cluster is built for these too, whatever their arguments will be.
   */
  readonly laterWords?: readonly EventWord<DrivenState>[]
  /** More such events. Each is included only if it needs no finer level of detail, and no setting that is missing. */
  readonly optionalWords?: readonly EventWord<DrivenState>[]
}

const id = z.union([z.int().min(0), z.string().regex(/^\d+$/).transform(Number)])
const leader = z.union([id, z.record(z.string(), id)]).optional()

/** The events are checked one by one, so that an error names the event and not the list. */
const headSchema = incidentSchema.extend({ leader, events: z.array(z.unknown()).min(1) })
const settledTraceSchema = traceSchema.partial({ property: true }).extend({ leader })

export const invalidAt = (document: SpecDocument, path: DataPath, says: string): QuorateError =>
  inputError("BAD_TRACE", document.file, [{ ...document.place(path), says: `${formatPath(path)}: ${says}` }])

/** Gives an `InvalidEvent` its line in the file. */
export function atPlace<T>(document: SpecDocument, path: DataPath, work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw error instanceof InvalidEvent ? invalidAt(document, path, error.message) : error
  }
}

export function readIncidentFile(given: SpecDocument, systems: readonly System[]): IncidentFile {
  if (isChangePlan(given.data))
    throw invalidAt(given, ["plan"], "expected events. A plan has many runs, so use quorate check, or assertScenario")
  const isIncident = listsEvents(given)
  if (!isIncident) readFormatNumber(given, "trace")
  const document = withImpliedModel(isIncident ? openStored(given, "incident", incidentMigrations(systems)) : given)
  const how = { code: "BAD_TRACE" } as const
  refuseClusterKey(document, how.code)
  const written = isIncident
    ? checkDocument(document, headSchema, how)
    : checkDocument(document, settledTraceSchema, how)
  const { model, baseline, config, module, property } = written
  const system = findSystem(document, systems, model, "BAD_TRACE")
  const vocabulary = vocabularies.get(system.name)
  if (vocabulary === undefined) {
    const says = `expected ${formatList(drivenModelNames, "or")} for events that settle, found ${model}`
    throw invalidAt(document, ["model"], says)
  }
  const [key, items, about] =
    "events" in written ? ["events", written.events, written.about] : ["steps", written.steps, written.says]
  const lists = joinNumbers(items, [key]).map(flattenItem)
  const count = lists.reduce((sum, list) => sum + list.length, 0)
  if (key === "events" && count > eventsMax) {
    const says = `expected at most ${formatNumber(eventsMax)} events, found ${formatNumber(count)}. Leave out those that do not matter, or split the incident`
    throw invalidAt(document, [key], says)
  }
  const events = lists
    .flatMap((list) =>
      list.map((item, at) => ({
        ...atPlace(document, item.path, () => readEvent(document, vocabulary, item)),
        path: item.path,
        isInList: list.length > 1,
        isJoined: at < list.length - 1,
      })),
    )
    .map((event, index) => ({ ...event, number: index + 1 }))
  // A trace must name a property. This placeholder exists in every model, and the result of the run replaces it.
  const data = {
    model,
    baseline,
    extends: written.extends,
    config,
    module,
    property: property ?? noDeadlockIn({}).name,
    steps: [],
  }
  return {
    document,
    asTrace: { ...document, data },
    system,
    vocabulary,
    about,
    property,
    leader: written.leader,
    events,
  }
}

interface Item {
  readonly value: unknown
  readonly path: DataPath
}

/** Between brackets, YAML reads `reassign orders 2,3,1` as three items. */
function joinNumbers(values: readonly unknown[], path: DataPath): readonly Item[] {
  const items: Item[] = []
  for (const [index, value] of values.entries()) {
    const last = items.at(-1)
    if (typeof value === "number" && typeof last?.value === "string")
      items[items.length - 1] = { ...last, value: `${last.value},${value}` }
    else items.push({ value, path: [...path, index] })
  }
  return items
}

/** The events of one item: a list, a text with commas, or a single one. YAML reads `crash: 1` as a map. */
function flattenItem({ value, path }: Item): readonly Item[] {
  if (Array.isArray(value) && value.length > 0) return joinNumbers(value, path).flatMap(flattenItem)
  if (typeof value === "string") return splitEvents(value).map((text) => ({ value: text, path }))
  const [only, other] = isRecord(value) ? Object.entries(value) : []
  if (only === undefined || other !== undefined || only[0] === "action" || isRecord(only[1])) return [{ value, path }]
  return [{ value: [only].flat(2).join(" ").trim(), path }]
}

function readEvent(document: SpecDocument, vocabulary: Vocabulary<DrivenState>, { value, path }: Item) {
  if (typeof value !== "string" && !isRecord(value))
    throw new InvalidEvent(`expected an event such as crash 1, found ${JSON.stringify(value)}`)
  const checked = validateData<string | Step>(eventSchema.options[typeof value === "string" ? 0 : 1], value)
  if (!checked.ok)
    throw invalidAt(document, [...path, ...(checked.problems[0]?.path ?? [])], `${checked.problems[0]?.says}`)
  const event = checked.value
  if (typeof event === "string") return parseEvent(vocabulary, event)
  if (!isRecord(event.choice)) throw invalidAt(document, [...path, "choice"], "expected a map of the action's fields")
  return { text: formatTraceStep(event), step: { action: event.action, choice: event.choice } }
}
