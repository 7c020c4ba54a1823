import * as z from "zod"
import type { HistorySystem } from "../judged-system.ts"
import { common, label, type OperationSchemas, value } from "../read/event-fields.ts"
import type { HistoryEvent, HistoryOperation } from "../read/line.ts"

const key = label.optional().meta({ description: "Which register it is, where there are several." })

const operations = {
  read: { request: common.extend({ key }), answer: common.extend({ value: value.optional() }) },
  write: { request: common.extend({ key, value }), answer: common },
  cas: {
    request: common.extend({
      key,
      from: value.meta({ description: "The expected value. The register is updated only if it has this value." }),
      value,
    }),
    answer: common,
  },
} as const satisfies OperationSchemas

export interface RegisterEvent extends HistoryEvent {
  readonly key?: string | undefined
  readonly value?: string | undefined
  readonly from?: string | undefined
}

const settings = z.strictObject({
  initial: value.optional().meta({ description: "The initial value of each register. By default, any value." }),
})
export type RegisterSettings = z.infer<typeof settings>

/** How histories of registers are written: single values that clients read, write, and compare and set. */
export const registerEvents: Omit<HistorySystem<RegisterEvent, RegisterSettings>, "checker"> = {
  name: "register",
  operations,
  notices: {},
  settings,
  textOf,
}

export const partOf = ({ key }: RegisterEvent): string => key ?? "register"

function textOf({ request, answer }: HistoryOperation<RegisterEvent>): {
  readonly request: string
  readonly answer: string
} {
  const { f, value, from } = request.event
  const { type, error, value: shown } = answer?.event ?? {}
  const done = f === "read" ? (shown ?? "ok") : "ok"
  return {
    request: f === "read" ? "reads" : f === "write" ? `writes ${value}` : `sets ${value} if it is ${from}`,
    answer: type === "ok" ? done : (error ?? (type === "fail" ? "not done" : "no response")),
  }
}
