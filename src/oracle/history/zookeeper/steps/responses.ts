// Translates a ZooKeeper response to the fields of its step, for build.ts: what a read has shown, the error of a
// rejected write, or the zxid and results of a successful one.

import type { NodeFacts } from "../model/facts.ts"
import { parseSequenceNumber } from "../model/numbered-names.ts"
import {
  isMissing,
  isRead,
  resultsOf,
  type VisibleTreeOperation,
  type VisibleTreeRead,
  type VisibleTreeResponse,
  type VisibleTreeWrite,
} from "../model/operations.ts"
import { type OrderingStep, type OrderingWrite, partOf } from "./step.ts"

/** What a response makes of a step. Undefined if it says nothing about the tree. */
export function interpretResponse(
  operation: VisibleTreeOperation,
  { parts }: OrderingStep,
  response: VisibleTreeResponse,
): Partial<OrderingStep> | undefined {
  const { error } = response
  if (error === "other") return undefined
  if (isRead(operation) && (error === undefined || error === "NoNode")) return interpretRead(operation, response)
  if (error !== undefined) return { error }
  if (operation.f === "close") return { kind: "change", isWrite: true, ends: true }
  if (parts.length === 0) return {}
  const results = resultsOf(operation, response)
  // If the zxid of the response was not recorded, the `mzxid` of a node that was created or set is that of this change.
  const zxid = response.zxid ?? results.find(({ node }, index) => isWritten(parts[index]) && node?.mzxid)?.node?.mzxid
  return { kind: "change", zxid, parts: parts.map(({ write }, index) => partWith(write, results[index])) }
}

const isWritten = (part: OrderingWrite | undefined): boolean => part?.write.f === "create" || part?.write.f === "set"

function interpretRead({ f, path }: VisibleTreeRead, response: VisibleTreeResponse): Partial<OrderingStep> {
  const facts: NodeFacts = isMissing(response) ? { exists: false } : { exists: true, ...response.node }
  const names = f === "children" ? response.children : undefined
  return { preconditions: [{ path, facts }], listing: names && { path, names: names.toSorted() } }
}

function partWith(write: VisibleTreeWrite, { path: name, node: shown }: VisibleTreeResponse = {}): OrderingWrite {
  const { path } = partOf(write)
  if (path !== undefined || name === undefined) return { write, path, shown }
  // A sequential name that does not fit its request gets the number -1. No parent gives that, so the step is impossible.
  return {
    write,
    path: name,
    shown,
    number: name.slice(0, -10) === write.path ? (parseSequenceNumber(name) ?? -1) : -1,
  }
}
