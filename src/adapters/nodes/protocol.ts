// The steps that Quorate sends to an adapter with the subject `nodes`, and the check of what comes back.

import * as z from "zod"
import { validateData } from "../../support/validate.ts"
import { AdapterError, formatFound } from "../connection.ts"
import type { NodeTiming } from "./types.ts"

export const requiredNodeOperations = ["boot", "tick", "receive", "write"] as const
export const optionalOperations = [
  "read",
  "crash",
  "powerLoss",
  "snapshot",
  "transferLeadership",
  "addVoter",
  "removeVoter",
] as const

export const isOptionalOperation = (op: string): boolean => optionalOperations.some((one) => one === op)

export const listNodeOperations = (timing: NodeTiming | undefined): readonly string[] => [
  ...requiredNodeOperations,
  ...optionalOperations,
  ...(timing?.orderedLinks ? ["reconnect"] : []),
]

export interface NodeStep {
  readonly op: (typeof requiredNodeOperations | typeof optionalOperations)[number] | "reconnect"
  readonly node: number
  readonly from?: number
  readonly message?: unknown
  /** Identifies a read or a write. It is also the value of a write. */
  readonly request?: number
  readonly target?: number
}

const timingSchema = z.strictObject({
  electionTicks: z.int().min(2).max(1000),
  orderedLinks: z.boolean().optional(),
  synchronizedClocks: z.boolean().optional(),
  commitsWithNextWrite: z.boolean().optional(),
})

export function parseTiming(fields: object, toError: (problem: string) => Error): NodeTiming {
  const problem = explainInvalid(timingSchema, fields)
  if (problem !== undefined) throw toError(problem)
  return timingSchema.parse(fields)
}

function explainInvalid(schema: z.ZodType, data: unknown): string | undefined {
  const checked = validateData(schema, data)
  const problems = checked.ok ? [] : checked.problems.slice(0, 3)
  return (
    problems.map(({ path, says }) => (path.length > 0 ? `${path.join(".")}: ${says}` : says)).join("; ") || undefined
  )
}

const numbers = z.array(z.number())

/** Go writes an empty list as null. */
const outputSchema = z.strictObject({
  role: z.enum(["leader", "candidate", "follower"]),
  epoch: z.number(),
  committed: numbers.nullable(),
  voters: numbers.nullish(),
  recovering: z.boolean().nullish(),
  text: z.string().nullish(),
  sent: z.array(z.strictObject({ to: z.number(), label: z.string(), message: z.unknown() })).nullish(),
  responses: z
    .array(
      z.strictObject({
        request: z.number(),
        result: z.union([z.enum(["acknowledged", "rejected", "unknown"]), numbers]),
      }),
    )
    .nullish(),
})

/** A node's status after a step, and what it has sent in that step. */
export type StepOutput = z.output<typeof outputSchema>

export function describeStep({ op, node, request, target, from }: NodeStep, label = "a message"): string {
  const argument = request ?? target ?? (from && `of ${label} from ${from}`)
  return `${op}${argument === undefined ? "" : ` ${argument}`} at node ${node}`
}

/** Returns a copy, so that a node in this process may go on changing its lists. */
export function parseOutput(step: NodeStep, output: unknown): StepOutput {
  const parsed = outputSchema.safeParse(output)
  if (parsed.success) return parsed.data
  throw new AdapterError(
    describeStep(step),
    `${explainInvalid(outputSchema, output)}. The step returned ${formatFound(output)}`,
  )
}
