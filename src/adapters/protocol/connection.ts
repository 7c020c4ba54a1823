// The connection to an adapter, and the ways in which a call can fail. A node that fails violates a rule. Anything else
// that goes wrong is an error of the adapter, and says nothing about the library.

import { inspect } from "node:util"
import type * as z from "zod"
import { QuorateError } from "../../support/errors.ts"
import { truncateLine } from "../../support/text.ts"
import { validateData } from "../../support/validate.ts"
import type { NodeSettings } from "./node-types.ts"
import { RuleViolation } from "./rules.ts"

/** Calls an operation with its arguments, by name and in their order. */
export type SendOperation = (op: string, fields: Readonly<Record<string, unknown>>) => unknown

/** An adapter in this process or in another one. */
export interface AdapterConnection {
  readonly subject: "partition" | "quorum" | "nodes"
  /** Only for the subject `nodes`. */
  readonly settings?: NodeSettings | undefined
  readonly send: SendOperation
  /** A program keeps the time of its requests itself, because they may wait in a queue. */
  readonly isProgram: boolean
  /** Set if the program hosts several clusters (`manyClusters`), so that other runs go on in it at the same time. */
  readonly sharesProgram?: boolean
  /** Set for each cluster of such a program but the first. It cannot start the program again. */
  readonly isSibling?: boolean
  /** In this process: the keys of the nodes' statuses that no rule reads. */
  readonly unusedStatusKeys?: ReadonlySet<string>
  /** Whether the program has ended since the check began. */
  hasEnded?(): boolean
  /** Whether the adapter offers an operation. The answer is valid only once a cluster has started. */
  has(op: string): boolean
  /** The end of a program's stderr, to follow the message of an error. */
  readLog?(): Promise<string>
}

/**
 * Throw it in an adapter if a node has stopped itself, as with an assertion or a panic of your library. That violates `no-node-fails`.
 *
 * @example
 * if (server.exitCode !== null) throw new NodeFailure(`node ${node} has exited: ${server.lastLogLine}`)
 */
export class NodeFailure extends Error {
  override readonly name = "NodeFailure"
}

/** A failure without a message, such as a segmentation fault. Only its step tells it from other such failures. */
export class SilentNodeFailure extends NodeFailure {}

/** By name, because a test runner may load two copies of a class. */
const isNodeFailure = (error: unknown): boolean =>
  ["NodeFailure", "AssertionError"].includes((error as Error | undefined)?.name ?? "")

/** A response that is missing or malformed, as opposed to an exception or an exit. */
export class ProtocolError extends Error {}

/** A message or a line is beyond a limit of Quorate. */
export class TooLarge extends ProtocolError {}

export class AdapterTimeout extends ProtocolError {
  constructor(op: string, seconds: number, isProgram: boolean) {
    super(describeTimeout(op, seconds, isProgram))
  }
}

const problemLengthMax = 2000

/** An exception, a timeout or an invalid result. It is never a violation. */
export class AdapterError extends QuorateError {
  /** A run that hangs is not shrunk, because each attempt would take the whole timeout. */
  readonly isTimeout: boolean
  /** Shrinking would move the same data many times, and explain nothing. */
  readonly isTooLarge: boolean
  /** The message without the call and the log. */
  readonly problem: string

  constructor(call: string, problem: string, cause?: unknown) {
    super("BAD_ADAPTER", `The adapter failed in ${call}: ${truncateLine(problem, problemLengthMax)}`, { cause })
    this.isTimeout = cause instanceof AdapterTimeout
    this.isTooLarge = cause instanceof TooLarge
    this.problem = truncateLine(problem, problemLengthMax)
  }
}

export const describeThrown = (thrown: unknown): string =>
  truncateLine((thrown as Error | undefined)?.message ?? String(thrown), problemLengthMax) ||
  "an error without a message"

export const adapterTimeoutDefault = 60

interface AdapterRequest {
  readonly op: string
  readonly fields: Readonly<Record<string, unknown>>
  describe(): string
}

/** Throws an `AdapterError`, or a `RuleViolation` if a node of a running cluster has failed. */
export async function callAdapter(
  { send, isProgram }: Pick<AdapterConnection, "send" | "isProgram">,
  { op, fields, describe }: AdapterRequest,
  seconds: number,
): Promise<unknown> {
  let timer: NodeJS.Timeout | undefined
  try {
    if (isProgram) return await send(op, fields)
    return await new Promise((resolve, reject) => {
      timer = setTimeout(() => reject(new AdapterTimeout(op, seconds, false)), 1000 * seconds)
      Promise.resolve(send(op, fields)).then(resolve, reject)
    })
  } catch (cause) {
    if (cause instanceof AdapterError) throw cause
    const problem = describeThrown(cause)
    // `describe` and `start` come before the run, so a failure in them is an error of the adapter.
    if (isNodeFailure(cause) && op !== "describe" && op !== "start") {
      const detail = `A node fails in ${describe()}: ${problem}`
      throw new RuleViolation("no-node-fails", detail, cause instanceof SilentNodeFailure ? detail : problem)
    }
    throw new AdapterError(describe(), problem, cause)
  } finally {
    clearTimeout(timer)
  }
}

const describeTimeout = (op: string, seconds: number, isProgram: boolean): string =>
  [
    `no response within ${seconds} s.`,
    ...(isProgram ? ["End each response with a newline, and flush it."] : []),
    ...(op.startsWith("write") ? ['Let a stuck write return "unknown".'] : []),
    op === "steps"
      ? "A step must not wait for a message, a timer or a commit."
      : `If the operation needs longer, raise ${isProgram ? "--timeout" : "the option timeout, which is in seconds"}.`,
  ].join(" ")

export const formatFound = (response: unknown): string =>
  truncateLine(inspect(response, { breakLength: Number.POSITIVE_INFINITY, compact: true }), 200)

export function explainInvalid(schema: z.ZodType, data: unknown): string | undefined {
  const checked = validateData(schema, data)
  const problems = checked.ok ? [] : checked.problems.slice(0, 3)
  return (
    problems.map(({ path, says }) => (path.length > 0 ? `${path.join(".")}: ${says}` : says)).join("; ") || undefined
  )
}

export function parseResult<T>(call: string, schema: z.ZodType<T>, response: unknown): T {
  const parsed = schema.safeParse(response)
  if (parsed.success) return parsed.data
  throw new AdapterError(call, `expected ${schema.description}, found ${formatFound(response)}`)
}
