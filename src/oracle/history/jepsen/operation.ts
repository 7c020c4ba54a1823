// The shape of an operation in a Jepsen history, and the tests that tell Jepsen's events from ours, and clients from
// the nemesis (Jepsen's fault injector).

import * as z from "zod"
import { isRecord } from "../../../support/collections.ts"
import { formatPath } from "../../../support/problem.ts"
import { validateData } from "../../../support/validate.ts"
import { label } from "../read/event-fields.ts"
import { badHistory, type History } from "../read/history.ts"
import type { HistoryEvent } from "../read/line.ts"

/** An operation of a client as Jepsen 0.3.13 records it (`jepsen.history/Op`): invoked, and completed later by the same process. */
const jepsenOperation = z.looseObject({
  type: z.enum(["invoke", "ok", "fail", "info"]),
  /** Histories for Elle may lack these two. Then one operation follows the other. */
  process: label.default("0"),
  f: z.string().default("txn"),
  value: z.unknown().optional(),
  error: z.unknown().optional(),
})

export interface JepsenOperation extends Pick<z.infer<typeof jepsenOperation>, "type" | "process" | "f"> {
  readonly value: unknown
  readonly error: unknown
  /** The operation as the file has it, with the fields of its workload. */
  readonly fields: Readonly<Record<string, unknown>>
}

/** The operations of a file differ in their fields, and one shape for all makes their readers faster. */
const createOperation = (fields: Readonly<Record<string, unknown>>, process: string, f: string): JepsenOperation => ({
  type: fields.type as JepsenOperation["type"],
  process,
  f,
  value: fields.value,
  error: fields.error,
  fields,
})

/** A part of a transaction, such as `[:send 11 641]`. */
export type MicroOperation = readonly [name: string, ...rest: unknown[]]

const hasType = ({ type }: Readonly<Record<string, unknown>>): boolean =>
  type === "invoke" || type === "ok" || type === "fail" || type === "info"

/** Clients have numbers. The nemesis, which causes faults, has a name, and its operations may have any form. */
export function isOfClient(data: unknown): boolean {
  const process = isRecord(data) ? data.process : undefined
  return process === undefined || (typeof process === "number" ? process >= 0 : /^\d+$/.test(String(process)))
}

/** Whether an event without a header is one of Jepsen's. Ours name a partition or a path, or are about a session. */
export function isJepsenOperation(data: unknown): boolean {
  if (!isRecord(data) || !hasType(data) || ["format", "partition", "path", "topic"].some((key) => key in data))
    return false
  if ("value" in data || data.process === "nemesis") return true
  const isOurs = ["key", "op", "topics", "operations"].some((key) => key in data)
  return typeof data.f === "string" && !isOurs && !/^(connect|close|sync|init-producer)$/.test(data.f)
}

/** Checks the operation of a client. The usual one needs no schema, which would take longer than judging it. */
export function parseOperation(source: History, data: unknown, number: number): JepsenOperation {
  if (isRecord(data) && hasType(data) && typeof data.f === "string" && Number.isSafeInteger(data.process))
    return createOperation(data, String(data.process), data.f)
  const operation = validateData(jepsenOperation, data)
  if (operation.ok) return createOperation(operation.value, operation.value.process, operation.value.f)
  const message = operation.problems.map(({ path, says: what }) => `${formatPath(path)}: ${what}`.replace(/^: /, ""))
  throw badHistory(source, number, message.join("; "))
}

export const microOperationsOf = ({ value }: JepsenOperation): readonly MicroOperation[] =>
  Array.isArray(value) && value.every((one) => Array.isArray(one) && typeof one[0] === "string") ? value : []

/** Whether a part writes or reads a register. A read without a value could be of a list, so it does not count. */
export const isOnRegister = ([name, , value]: MicroOperation): boolean =>
  name === "w" || (name === "r" && !Array.isArray(value ?? []))

/** How an operation ended, with its error as text. */
export const toResponse = ({
  type,
  error,
}: Pick<JepsenOperation, "type" | "error">): Pick<HistoryEvent, "type" | "error"> => ({
  type,
  error: error === undefined || error === null ? undefined : JSON.stringify(error),
})

/** An operation of a client, with its place in the file. */
export interface NumberedJepsenOperation {
  readonly operation: JepsenOperation
  readonly number: number
}
