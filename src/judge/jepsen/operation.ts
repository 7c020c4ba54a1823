import { z } from "zod"
import { QuorateError } from "../../errors.ts"
import { label } from "../read/event-fields.ts"
import { type History, placeIn } from "../read/history.ts"

/**
 * An operation as Jepsen 0.3.13 records it (`jepsen.history/Op`): invoked, and completed later by the same process. The
 * nemesis, which causes faults, is a process too.
 */
export const jepsenOperation = z.looseObject({
  type: z.enum(["invoke", "ok", "fail", "info"]),
  /** Histories for Elle may lack these two. Then one operation follows the other. */
  process: label.default("0"),
  f: z.string().default("txn"),
  value: z.unknown().optional(),
  error: z.unknown().optional(),
})
export type JepsenOperation = z.infer<typeof jepsenOperation>

/** A part of a transaction, such as `[:send 11 641]`. */
export type MicroOperation = readonly [name: string, ...rest: unknown[]]

/** Whether an event without a header can only be one of Jepsen's. Ours name a partition or a path. */
export const isJepsenOperation = (data: unknown): boolean =>
  jepsenOperation.safeParse(data).success &&
  !["format", "partition", "path", "topic"].some((key) => Object.hasOwn(data as object, key)) &&
  Object.hasOwn(data as object, "value")

export const microOperationsOf = ({ value }: JepsenOperation): readonly MicroOperation[] =>
  Array.isArray(value) && value.every((one) => Array.isArray(one) && typeof one[0] === "string") ? value : []

/** An operation of a client, with its place in the file. */
export interface Numbered {
  readonly operation: JepsenOperation
  readonly number: number
}

export const refusal = (source: History, number: number, says: string): QuorateError =>
  new QuorateError("BAD_HISTORY", `${placeIn(source, number)}: ${says}`)
