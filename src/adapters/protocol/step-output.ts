// The check of what a step returns.
//
// It runs a million times in a check, so plain code accepts the valid results, and the schema only explains the others.
// Invariant: both accept the same results.

import type { Draft } from "immer"
import * as z from "zod"
import { isRecord } from "../../support/collections.ts"
import { AdapterError, explainInvalid, formatFound } from "./connection.ts"
import type { NodeStatus } from "./node-types.ts"
import { describeStep, type NodeStep } from "./steps.ts"

const numbers = z.array(z.number())

const index = z.int().min(0)
const isNodeId = (key: string): boolean => Number.isInteger(Number(key)) && Number(key) >= 1

const raftSchema = z.strictObject({
  votedFor: index.nullish(),
  snapshotIndex: index.nullish(),
  snapshotTerm: z.number().nullish(),
  terms: numbers.nullable(),
  storedIndex: index.nullish(),
  commitIndex: index,
  matchIndex: z
    .record(z.string(), index)
    .refine((byNode) => Object.keys(byNode).every(isNodeId), "expected the ids of nodes as keys")
    .nullish(),
})

const raftKeys: readonly string[] = Object.keys(raftSchema.shape)

/** Go writes an empty list as null. */
export const outputSchema = z.strictObject({
  role: z.enum(["leader", "candidate", "follower"]),
  epoch: z.number(),
  committed: numbers.nullable(),
  voters: numbers.nullish(),
  learners: numbers.nullish(),
  features: z.array(z.string()).nullish(),
  recovering: z.boolean().nullish(),
  text: z.string().nullish(),
  raft: raftSchema.nullish(),
  sent: z.array(z.strictObject({ to: z.number(), label: z.string(), message: z.unknown() })).nullish(),
  enqueued: z.array(z.strictObject({ queue: z.string(), label: z.string().nullish() })).nullish(),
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

function isListOf(list: unknown, isItem: (item: unknown) => boolean): boolean {
  if (!Array.isArray(list)) return false
  for (const item of list) if (!isItem(item)) return false
  return true
}

const isAbsent = (value: unknown): boolean => value === undefined || value === null

function isSentMessage(sent: unknown): boolean {
  if (!isRecord(sent) || !Number.isFinite(sent.to) || typeof sent.label !== "string") return false
  for (const key in sent) if (key !== "to" && key !== "label" && key !== "message") return false
  return "message" in sent
}

const isIndex = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0

function isMatchIndex(byNode: unknown): boolean {
  if (!isRecord(byNode) || Object.getPrototypeOf(byNode) !== Object.prototype)
    return raftSchema.shape.matchIndex.safeParse(byNode).success
  return Object.keys(byNode).every(isNodeId) && Object.values(byNode).every(isIndex)
}

export function hasOnlyRaftKeys(state: object): boolean {
  for (const key in state) if (!raftKeys.includes(key)) return false
  return true
}

function isRaftState(state: unknown): boolean {
  if (!isRecord(state) || !hasOnlyRaftKeys(state)) return false
  const { votedFor, snapshotIndex, snapshotTerm, terms, storedIndex, commitIndex, matchIndex } = state
  return (
    isIndex(votedFor ?? 0) &&
    isIndex(snapshotIndex ?? 0) &&
    Number.isFinite(snapshotTerm ?? 0) &&
    (terms === null || isListOf(terms, Number.isFinite)) &&
    isIndex(storedIndex ?? 0) &&
    isIndex(commitIndex) &&
    (isAbsent(matchIndex) || isMatchIndex(matchIndex))
  )
}

/** `isStepOutput` has already checked the three required fields. The rare fields are left to their schemas. */
function isValidField(key: string, value: unknown): boolean {
  switch (key) {
    case "role":
    case "epoch":
    case "committed":
      return true
    case "voters":
    case "learners":
      return isAbsent(value) || isListOf(value, Number.isFinite)
    case "text":
      return isAbsent(value) || typeof value === "string"
    case "raft":
      return isAbsent(value) || isRaftState(value)
    case "sent":
      return isAbsent(value) || isListOf(value, isSentMessage)
    case "recovering":
      return isAbsent(value) || typeof value === "boolean"
    case "features":
    case "enqueued":
    case "responses":
      return (
        isAbsent(value) ||
        (Array.isArray(value) && value.length === 0) ||
        outputSchema.shape[key].safeParse(value).success
      )
    default:
      return false
  }
}

export function isStepOutput(output: unknown): output is StepOutput {
  if (!isRecord(output)) return false
  const { role, epoch, committed } = output
  if (role !== "leader" && role !== "candidate" && role !== "follower") return false
  if (!Number.isFinite(epoch) || (committed !== null && !isListOf(committed, Number.isFinite))) return false
  for (const key in output) if (!isValidField(key, output[key])) return false
  return true
}

export function parseOutput(step: NodeStep, output: unknown): StepOutput {
  if (isStepOutput(output)) return output
  const problem = `${explainInvalid(outputSchema, output)}. The step returned ${formatFound(output)}`
  throw new AdapterError(describeStep(step), problem)
}

/** The status in a result, without the nulls and empty fields that other languages write. */
export function toStatus(output: StepOutput): NodeStatus {
  const { role, epoch, committed, voters, learners, features, recovering, text, raft } = output
  const status: Draft<NodeStatus> = { role, epoch, committed: committed ?? [], voters: voters ?? undefined }
  if (learners?.length) status.learners = learners
  if (features?.length) status.features = features
  if (recovering) status.recovering = recovering
  if (text) status.text = text
  if (raft)
    status.raft = {
      votedFor: raft.votedFor || undefined,
      snapshotIndex: raft.snapshotIndex ?? undefined,
      // No entry has the term 0, so that is a library's way to say that it does not know.
      snapshotTerm: raft.snapshotTerm || undefined,
      terms: raft.terms ?? [],
      storedIndex: raft.storedIndex ?? undefined,
      commitIndex: raft.commitIndex,
      matchIndex: raft.matchIndex ?? undefined,
    }
  return status
}
