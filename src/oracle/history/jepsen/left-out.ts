import { counted } from "../../../support/text.ts"
import type { LeftOut } from "../read/history.ts"
import { isOnRegister, type JepsenOperation, microOperationsOf } from "./operation.ts"

const kinds = {
  registers: "They are transactions on registers, or are mixed with other operations. Elle checks such transactions.",
  lists:
    "Use Elle to check the isolation of list transactions. Quorate checks lists only if no transaction has several operations.",
  others: "Quorate does not know them.",
} as const

type Kind = keyof typeof kinds

function kindOf(operation: JepsenOperation): Kind {
  const parts = microOperationsOf(operation)
  if (parts.length === 0) return /^(read|write|cas)$/.test(operation.f) ? "registers" : "others"
  if (parts.some(isOnRegister)) return "registers"
  return parts.some(([name]) => name === "append" || name === "r") ? "lists" : "others"
}

/** Counts the operations that are left out, by name. */
export interface Tally {
  add(operation: JepsenOperation): void
  leftOut(): readonly LeftOut[]
}

export function newTally(): Tally {
  const counts = new Map<Kind, Map<string, number>>()
  return {
    add(operation) {
      const kind = kindOf(operation)
      const { f } = operation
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
