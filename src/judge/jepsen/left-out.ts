import { counted } from "../../trace/text.ts"
import type { LeftOut } from "../read/history.ts"
import { type JepsenOperation, microOperationsOf } from "./operation.ts"

const kinds = {
  consumers: "They say what a consumer is to read, not what it got.",
  registers: "They are transactions on registers, or stand beside other operations. Elle judges such transactions.",
  lists:
    "Whether transactions on lists are isolated is a question for Elle. Quorate judges lists only where no transaction has two parts.",
  others: "Quorate does not know them.",
} as const

type Kind = keyof typeof kinds

/** Whether a transaction has several parts, and is about lists or about a queue. */
export function isTransactionOn(parts: "lists" | "queues", operation: JepsenOperation): boolean {
  const all = microOperationsOf(operation)
  return all.length > 1 && all.some(([name]) => (parts === "lists" ? /^(append|r)$/ : /^(send|poll)$/).test(name))
}

/**
 * Why an operation cannot be judged; nothing where it can. One transaction with several parts keeps all lists from being
 * judged, since the others read what it appends.
 */
export function unjudged(operation: JepsenOperation, hasListTransactions: boolean): Kind | undefined {
  const { f } = operation
  const parts = microOperationsOf(operation)
  if (/^(assign|subscribe|crash|debug-topic-partitions)$/.test(f)) return "consumers"
  if (parts.length === 0) return /^(read|write|cas)$/.test(f) ? "registers" : "others"
  if (parts.some(([name, , value]) => name === "w" || (name === "r" && !Array.isArray(value ?? [])))) return "registers"
  if (hasListTransactions && parts.some(([name]) => /^(append|r)$/.test(name))) return "lists"
  return parts.every(([name]) => /^(send|poll|append|r)$/.test(name)) ? undefined : "others"
}

/** Counts the operations that are left out, by name. */
export function newTally(): { add(kind: Kind, f: string): void; leftOut(): readonly LeftOut[] } {
  const counts = new Map<Kind, Map<string, number>>()
  return {
    add(kind, f) {
      const names = counts.get(kind) ?? new Map<string, number>()
      counts.set(kind, names.set(f, (names.get(f) ?? 0) + 1))
    },
    leftOut: () =>
      [...counts].map(([kind, names]) => {
        const all = [...names.values()].reduce((sum, count) => sum + count, 0)
        const each = [...names].map(([f, count]) => `${count} ${f}`).join(", ")
        return { what: `${counted(all, "operation")} (${each})`, why: kinds[kind] }
      }),
  }
}
