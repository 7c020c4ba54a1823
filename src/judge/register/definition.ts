import { z } from "zod"
import type { Step } from "../../engine/index.ts"
import type { ModelledSystem } from "../by-model/modelled-system.ts"
import type { Observer } from "../follow/index.ts"
import { common, label, type Operations, value } from "../read/event-fields.ts"
import type { HistoryEvent, Line, Operation } from "../read/line.ts"
import { type Register, type RegisterOptions, visibleRegister } from "./model.ts"

const key = label.optional().meta({ description: "Which register it is, where there are several." })

const operations = {
  read: { request: common.extend({ key }), answer: common.extend({ value: value.optional() }) },
  write: { request: common.extend({ key, value }), answer: common },
  cas: {
    request: common.extend({
      key,
      from: value.meta({ description: "Only if the register has this value, it gets the new one." }),
      value,
    }),
    answer: common,
  },
} as const satisfies Operations

interface RegisterEvent extends HistoryEvent {
  readonly key?: string | undefined
  readonly value?: string | undefined
  readonly from?: string | undefined
}

const observer: Observer<Register, Line<RegisterEvent>> = {
  hidden: ["TakesEffect"],
  shows: (line) => [line.request === undefined ? requested(line) : answered(line, line.request)],
  helps({ event, request }, { writes }, { choice }, care) {
    if (care === "thorough" || choice === request?.number) return true
    return request?.event.f === "read" && writes.some(({ id, value }) => id === choice && value === event.value)
  },
}

function requested({ number: id, event }: Line<RegisterEvent>): Step {
  const { f, value, from = null } = event
  return f === "read" ? { action: "Read", choice: id } : { action: "Write", choice: { id, value, from } }
}

function answered({ event }: Line<RegisterEvent>, { number: id, event: { f } }: Line<RegisterEvent>): Step {
  if (f === "read") return { action: "HasRead", choice: { id, value: event.type === "ok" ? event.value : undefined } }
  return { action: { ok: "Written", fail: "Refused" }[event.type as string] ?? "Unanswered", choice: id }
}

/** Histories of registers: single values that clients read, write, and compare and set. */
export const registerDefinition: ModelledSystem<RegisterEvent, RegisterOptions, Register> = {
  name: "register",
  operations,
  notices: {},
  settings: z.strictObject({}),
  partsOf: ({ event, request }) => [(request?.event ?? event).key ?? "register"],
  model: visibleRegister,
  observer: () => observer,
  promises: [
    {
      name: "registers-are-linearizable",
      says: "Each operation takes effect at one moment between its request and its answer.",
      without: () => ({ isLinearizable: false }),
    },
  ],
  weaker: ({ request: { event } }) =>
    event.f === "read" ? undefined : { process: event.process, f: event.f, type: "info" },
  allowed: (_, { request }, states) => [
    ...new Set(
      states.flatMap(({ reads }) =>
        reads.flatMap(({ id, seen }) => (id === request?.number ? seen.filter((value) => value !== null) : [])),
      ),
    ),
  ],
  witness: ({ value }) => [`ends with ${value ?? "the value that it had at the start"}`],
  textOf,
}

function textOf({ request, answer }: Operation<RegisterEvent>): { readonly request: string; readonly answer: string } {
  const { f, value, from } = request.event
  const { type, error, value: shown } = answer?.event ?? {}
  const done = f === "read" ? (shown ?? "ok") : "ok"
  return {
    request: f === "read" ? "reads" : f === "write" ? `writes ${value}` : `sets ${value} if it is ${from}`,
    answer: type === "ok" ? done : (error ?? (type === "fail" ? "not done" : "no answer")),
  }
}
