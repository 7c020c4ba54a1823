import { learnBaseline } from "../../../tools/chaos/judge/baseline.ts"
import {
  isTopic,
  type KafkaEventData,
  type KafkaEventKind,
  noEvents,
  type RunEndReason,
  sinks,
} from "../../../tools/chaos/judge/events.ts"
import { findIdCandidates } from "../../../tools/chaos/judge/fields.ts"
import { computeRunState, type KafkaRunState, learnProfile } from "../../../tools/chaos/judge/run-state.ts"
import { hasInputSource, type RunSpecification } from "../../../tools/chaos/judge/specification.ts"
import { decideVerdict } from "../../../tools/chaos/judge/verdict.ts"
import type { ChaosOptions } from "../../../tools/chaos/options/types.ts"
import { createSetup } from "../../../tools/chaos/setup/setup.ts"
import type { FaultKind } from "../../../tools/chaos/types.ts"

/* Event lists for the judge of `chaos`. Each topic has one partition. */

interface Draft {
  readonly events: ReturnType<typeof noEvents>
  readonly ends: Map<string, number>
  at: number
  number: number
}

export type ChaosTestStep = ((draft: Draft) => void) | readonly ChaosTestStep[]

/** A key and a value. In a text, "a b=1" is the key a without a value, and the key b with the value 1. */
export type Records = string | readonly (readonly [key: string | null, value: string | object | null])[]

const apply = (step: ChaosTestStep, draft: Draft): void => {
  if (typeof step === "function") step(draft)
  else for (const one of step) apply(one, draft)
}

export const event =
  <Kind extends KafkaEventKind>(kind: Kind, data: KafkaEventData[Kind]): ChaosTestStep =>
  (draft) =>
    draft.events[kind].push({ ...data, at: draft.at, number: draft.number++ })

const contentsOf = (records: Records) =>
  (typeof records === "string" ? records.split(" ").map((one) => one.split("=")) : records).map(
    ([key = null, value = null]) => ({
      key,
      value: typeof value === "string" || value === null ? value : JSON.stringify(value),
    }),
  )

function nextPlace({ ends }: Draft, topic: string) {
  const offset = ends.get(topic) ?? 0
  ends.set(topic, offset + 1)
  return { partition: `${topic}-0`, offset }
}

const instance = "instance 1"
const offsets = (from: number, to: number, topic = "in") => ({ instance, broker: 1, partition: `${topic}-0`, from, to })

/** The id is the key, if that is unique in the topic `in`. Otherwise it is the place, such as `in@2`. */
export function inputs(records: Records, topic = "in"): ChaosTestStep {
  const contents = contentsOf(records)
  const hasIds = topic === "in" && new Set(contents.map(({ key }) => key)).size === contents.length
  return contents.map((content) => (draft) => {
    const place = nextPlace(draft, topic)
    const id = (hasIds && content.key) || `${topic}@${place.offset}`
    apply(
      event("input", { id, topic, key: content.key, names: findIdCandidates(content), outcome: "accepted", place }),
      draft,
    )
  })
}

/** An HTTP request for an item. The response may have an id that the service chose. */
export const request = (
  item: string,
  outcome: KafkaEventData["input"]["outcome"] = "accepted",
  id?: string,
): ChaosTestStep =>
  event("input", {
    id: `POST ${item}`,
    key: null,
    outcome,
    names: [["item", item], ...(id ? [["response.id", id] as const] : [])],
  })

export const outputs = (records: Records, sink = "out"): ChaosTestStep =>
  contentsOf(records).map((content) => (draft) => {
    const place = nextPlace(draft, sink)
    apply(event("output", { ...content, sink, slot: `${place.offset}`, ...(isTopic(sink) && { place }) }), draft)
  })

export const keyless = (...values: (string | object)[]): Records => values.map((value) => [null, value])
export const rows = (text: string): ChaosTestStep => outputs(keyless(...text.split(" ")), sinks.results)
export const logged = (text: string): ChaosTestStep => outputs(keyless(...text.split(" ")), sinks.log)
export const processed = (ids: string): ChaosTestStep =>
  ids.split(" ").map((id) => event("output", { sink: sinks.reports, slot: id, key: null, value: id, claims: id }))
export const removed = (sink: string, position: number): ChaosTestStep =>
  event("removal", { sink, slot: `${position}` })
export const reported = (what: KafkaEventData["report"]["what"], ids: string): ChaosTestStep =>
  ids.split(" ").map((id) => event("report", { what, id, instance }))
export const uses = (how: KafkaEventData["use"]["how"], name: string): ChaosTestStep => event("use", { how, name })
export const fetched = (from: number, to: number): ChaosTestStep => [
  uses("reads", "in"),
  event("fetch", offsets(from, to)),
]
export const latest = (to: number): ChaosTestStep => event("latest", offsets(0, to))
export const committed = (to: number, topic = "in"): ChaosTestStep => [
  uses("commits", topic),
  event("commit", offsets(0, to, topic)),
]
export const refused = (api: string, error: string): ChaosTestStep =>
  event("error", { instance, broker: 1, api, error })
export const fault = (kind: FaultKind): ChaosTestStep =>
  event("fault", { fault: { kind, at: "record", count: 1 }, lanes: [] })
export const worked = (id: string, kind: FaultKind): ChaosTestStep => event("work", { id, instance, fault: kind })
export const exited = (more: Partial<KafkaEventData["exit"]> = {}): ChaosTestStep =>
  event("exit", { instance, isRequested: false, restarts: false, ...more })
export const crashed = exited({ error: "exit code 1", restarts: true })
export const ended = (ending: RunEndReason): ChaosTestStep => event("end", { ending })
export const started: ChaosTestStep = [
  event("start", { instance }),
  event("up", { instance }),
  event("atWork", { instance, isPolling: false }),
]
export const endOfInput = (spec: RunSpecification): ChaosTestStep => [
  event("faultsEnded", {}),
  hasInputSource(spec) ? event("inputEnded", {}) : [],
]
export const after =
  (seconds: number): ChaosTestStep =>
  (draft) => {
    draft.at += seconds
  }

/** Inputs that are fetched and committed. */
export function consumed(records: Records): ChaosTestStep {
  const { length } = contentsOf(records)
  return [inputs(records), fetched(0, length), committed(length)]
}

export function runStateAfter(spec: RunSpecification, ...steps: ChaosTestStep[]): KafkaRunState {
  const events = noEvents()
  apply(steps, { events, ends: new Map(), at: 0, number: 0 })
  return computeRunState(events, spec)
}

/** A whole run, which ends as `drained` unless the steps have another ending. */
export const runOf = (spec: RunSpecification, steps: ChaosTestStep): KafkaRunState =>
  runStateAfter(spec, started, steps, endOfInput(spec), ended("drained"))

/** The specification of an application from `in` to `out`, after these runs without faults. */
export function specOf(options: ChaosOptions = {}, ...withoutFaults: ChaosTestStep[]): RunSpecification {
  const setup = createSetup(["app"], { input: "in", output: "out", ...options })
  const [first, ...more] = withoutFaults.map((steps) => runOf(setup, steps))
  if (setup.expect !== "baseline") return { ...setup, profile: first && learnProfile(first) }
  return {
    ...setup,
    properties: setup.properties.filter((one) => one !== "at-least-once" && one !== "only-what-was-sent"),
    profile: first && { ...learnProfile(first), baseline: learnBaseline([first, ...more], setup) },
  }
}

/** "passed", "PROPERTY: …" for a violation, or "undecided, CAUSE: …". */
export function verdictText(run: KafkaRunState): string {
  const { violation, undecided } = decideVerdict(run)
  return violation
    ? `${violation.property}: ${violation.message}`
    : undecided
      ? `undecided, ${undecided.cause}: ${undecided.message}`
      : "passed"
}
