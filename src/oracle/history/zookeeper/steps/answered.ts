import type { Facts } from "../model/facts.ts"
import { numberIn } from "../model/numbered-names.ts"
import {
  type Answer,
  isMissing,
  isRead,
  type Operation,
  type Read,
  resultsOf,
  type Write,
} from "../model/operations.ts"
import { type Part, partOf, type Step } from "./step.ts"

/** What a response makes of a step. Undefined if it says nothing about the tree. */
export function answered(operation: Operation, { parts }: Step, answer: Answer): Partial<Step> | undefined {
  const { error } = answer
  if (error === "other") return undefined
  if (isRead(operation) && (error === undefined || error === "NoNode")) return shownBy(operation, answer)
  if (error !== undefined) return { error }
  if (operation.f === "close") return { kind: "change", isWrite: true, ends: true }
  if (parts.length === 0) return {}
  const results = resultsOf(operation, answer)
  // Without the header of the response, a node that was written tells the zxid.
  const zxid = answer.zxid ?? results.find(({ node }, index) => isWritten(parts[index]) && node?.mzxid)?.node?.mzxid
  return { kind: "change", zxid, parts: parts.map(({ write }, index) => partWith(write, results[index])) }
}

const isWritten = (part: Part | undefined): boolean => part?.write.f === "create" || part?.write.f === "set"

function shownBy({ f, path }: Read, answer: Answer): Partial<Step> {
  const facts: Facts = isMissing(answer) ? { exists: false } : { exists: true, ...answer.node }
  const names = f === "children" ? answer.children : undefined
  return { needs: [{ path, facts }], listing: names && { path, names: names.toSorted() } }
}

function partWith(write: Write, { path: name, node: shown }: Answer = {}): Part {
  const { path } = partOf(write)
  if (path !== undefined || name === undefined) return { write, path, shown }
  // No parent gives the number -1, so a name that does not fit its request is impossible.
  return { write, path: name, shown, number: name.slice(0, -10) === write.path ? (numberIn(name) ?? -1) : -1 }
}
