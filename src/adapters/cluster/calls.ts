// Calls the operations of an adapter for a whole cluster, and checks the type of each result.

import * as z from "zod"
import { type AdapterConnection, AdapterError, callAdapter, parseResult } from "../protocol/connection.ts"
import type { ImplementationRun, LeadershipClaim, ReadResult, WriteResult } from "../protocol/types.ts"
import { describeAdapterEvent, formatOperation, getEventArguments, type ResolvedEvent } from "./events.ts"

/**
 * How often `settle` is repeated for a cluster that is not ready, because no fixed wait is enough for every random
 * election. A run that passes seldom needs these calls.
 */
export const furtherSettlesMax = 20

const resultSchemas = {
  read: z
    .union([z.array(z.int()), z.enum(["rejected", "unknown"])])
    .describe('an array of values, "rejected" or "unknown"'),
  result: z.enum(["acknowledged", "rejected", "unknown"]).describe('"acknowledged", "rejected" or "unknown"'),
  leader: z.int().nullable().describe("a node or null"),
  numbers: z.array(z.int()).describe("an array of whole numbers"),
  leaders: z
    .array(z.object({ node: z.int(), epoch: z.int() }))
    .describe("an array of objects with a node and an epoch"),
}

/** The calls of one run. */
export class AdapterCalls {
  /** The name of each call so far. */
  readonly made: string[] = []
  /** The events so far, in words. */
  readonly events: string[] = []
  /** Set once the cluster has needed a further `settle`. */
  hasShortSettle = false
  readonly has: AdapterConnection["has"]
  readonly #connection: AdapterConnection
  readonly #run: ImplementationRun
  readonly #seconds: number

  constructor(connection: AdapterConnection, run: ImplementationRun, seconds: number) {
    this.has = connection.has
    this.#connection = connection
    this.#run = run
    this.#seconds = seconds
  }

  async start(): Promise<void> {
    const { nodes, seed, minInsyncReplicas } = this.#run
    await this.#call("start", { nodes, seed, ...(minInsyncReplicas && { minInsyncReplicas }) })
    if (!this.has("write")) throw new AdapterError("start", "expected a cluster that has at least the operation write")
  }

  async callIfPresent(op: "settle" | "stop"): Promise<void> {
    if (this.has(op)) await this.#call(op)
  }

  /** Settles again until the cluster is ready, and says whether it is. */
  async settleUntil(isReady: () => Promise<boolean>): Promise<boolean> {
    for (let count = 0; count < furtherSettlesMax && this.has("settle"); count += 1) {
      await this.#call("settle")
      if (!(await isReady())) continue
      this.hasShortSettle = true
      return true
    }
    return false
  }

  /**
   * Calls the event's operation and then `settle`, and returns the results of its writes. `value` is the first value to
   * write. `retriesFailure` says that a failed write will go to another node at once, so no `settle` follows a failure.
   */
  async perform(event: ResolvedEvent, value: number, retriesFailure = false): Promise<readonly WriteResult[]> {
    const fields = getEventArguments(event, value)
    const call = formatOperation(event.op, fields)
    this.events.push(describeAdapterEvent(event, value))
    const response = await this.#call(event.op, fields)
    const results = "value" in fields ? [parseResult(call, resultSchemas.result, response)] : []
    if (event.op === "writeConcurrently") {
      const schema = z.array(resultSchemas.result).length(event.nodes.length)
      results.push(
        ...parseResult(
          call,
          schema.describe(`an array with ${resultSchemas.result.description} for each write`),
          response,
        ),
      )
    }
    const isRetried = retriesFailure && results[0] !== "acknowledged"
    if (!event.skipsSettle && !isRetried) await this.callIfPresent("settle")
    return results
  }

  readThrough(node: number): Promise<ReadResult | undefined> {
    this.events.push(describeAdapterEvent({ op: "linearizableRead", node }, 0))
    return this.#read("linearizableRead", resultSchemas.read, { node })
  }

  async readLeader(): Promise<number | null | undefined> {
    const leader = await this.#read("leader", resultSchemas.leader)
    this.#checkNodes("leader", leader == null ? [] : [leader])
    return leader
  }

  async readIsr(): Promise<readonly number[] | undefined> {
    const isr = await this.#read("isr", resultSchemas.numbers)
    this.#checkNodes("isr", isr)
    return isr?.toSorted((a, b) => a - b)
  }

  async readLeaders(): Promise<readonly LeadershipClaim[] | undefined> {
    const claims = await this.#read("leaders", resultSchemas.leaders)
    this.#checkNodes(
      "leaders",
      claims?.map(({ node }) => node),
    )
    return claims
  }

  readCommitted(node?: number): Promise<readonly number[] | undefined> {
    return this.#read("committed", resultSchemas.numbers, node === undefined ? {} : { node })
  }

  async #read<T>(op: string, schema: z.ZodType<T>, fields = {}): Promise<T | undefined> {
    return this.has(op) ? parseResult(formatOperation(op, fields), schema, await this.#call(op, fields)) : undefined
  }

  async #call(op: string, fields: Readonly<Record<string, unknown>> = {}): Promise<unknown> {
    this.made.push(op)
    const call = op === "start" ? op : formatOperation(op, fields)
    return callAdapter(this.#connection, { op, fields, describe: () => call }, this.#seconds)
  }

  #checkNodes(op: string, nodes: readonly number[] = []): void {
    const stranger = nodes.find((node) => node < 1 || node > this.#run.nodes)
    if (stranger !== undefined)
      throw new AdapterError(formatOperation(op, {}), `expected a node from 1 to ${this.#run.nodes}, found ${stranger}`)
  }
}
