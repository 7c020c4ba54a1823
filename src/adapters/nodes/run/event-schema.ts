// What an event in a saved run of single nodes may have.

import * as z from "zod"
import type { NodeEvent } from "../../protocol/node-types.ts"
import { electionTicksMax, memberOperations } from "../../protocol/steps.ts"
import { eventTypes } from "../generate/event-types.ts"
import { outageTimeouts } from "../simulate/events.ts"
import { newNodesMax } from "../simulate/members.ts"

/** A run starts with at most 7 nodes, and may add some. */
const nodeId = z
  .int()
  .min(1)
  .max(7 + newNodesMax)
const count = z.int().min(0)

const withoutMessages: readonly NodeEvent["op"][] = ["crash", "powerLoss", "snapshot", "disconnect", "hold"]
const allOps = Object.keys(eventTypes) as NodeEvent["op"][]
const withMessages = allOps.filter((op) => op !== "recover" && !withoutMessages.includes(op))

/** The events on which each optional field has an effect. */
const opsOfFields: Readonly<
  Record<Exclude<keyof NodeEvent, "id" | "op" | "node" | "peers">, readonly NodeEvent["op"][]>
> = {
  hops: withMessages,
  jitter: withMessages,
  only: withMessages,
  count: [...withMessages, "recover"],
  target: ["transferLeadership", "addVoter", "removeVoter", "addLearner", "customStep"],
  add: ["changeVoters"],
  remove: ["changeVoters"],
  name: ["customStep"],
  queue: ["hold", "release"],
  messages: ["deliver"],
  beforeSending: ["crash", "powerLoss"],
  catchUp: ["addVoter"],
  expiresLeases: ["elect"],
  idle: ["recover"],
  cut: ["recover"],
  finishes: ["recover"],
  slowClock: ["recover"],
  reordersReads: ["recover"],
}

/** The first field of an event that has no effect, and why. */
export function findIdleField(event: NodeEvent): { readonly field: string; readonly reason: string } | undefined {
  const { op, count, idle, reordersReads, finishes } = event
  const field = Object.entries(opsOfFields).find(([name, ops]) => name in event && !ops.includes(op))?.[0]
  if (field !== undefined) return { field, reason: `on the event ${op}` }
  if (op === "recover" && count !== undefined && !idle) return { field: "count", reason: "without idle" }
  return reordersReads && !finishes?.includes("read")
    ? { field: "reordersReads", reason: "unless finishes has read" }
    : undefined
}

/** An event in a saved run. */
export const nodeEventSchema = z.strictObject({
  id: z.int().min(1),
  op: z.enum(allOps),
  node: nodeId,
  peers: z.array(nodeId),
  hops: count.max(100).optional(),
  jitter: z.int().optional(),
  only: z.array(z.string()).max(100).optional(),
  target: nodeId.optional(),
  add: z.array(nodeId).optional(),
  remove: z.array(nodeId).optional(),
  name: z.string().optional(),
  queue: z.string().optional(),
  messages: z
    .array(z.strictObject({ from: nodeId, type: z.string(), sentIn: count, position: count }))
    .max(100)
    .optional(),
  count: z
    .int()
    .min(1)
    .max(outageTimeouts * electionTicksMax)
    .optional(),
  beforeSending: z.boolean().optional(),
  catchUp: z.boolean().optional(),
  expiresLeases: z.boolean().optional(),
  idle: z.boolean().optional(),
  slowClock: nodeId.optional(),
  reordersReads: z.boolean().optional(),
  cut: z
    .array(z.tuple([nodeId, nodeId]))
    .max(100)
    .optional(),
  finishes: z
    .array(z.enum(["read", "transferLeadership", ...memberOperations]))
    .max(20)
    .optional(),
}) satisfies z.ZodType<NodeEvent>
