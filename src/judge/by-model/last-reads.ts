import { counted } from "../../trace/text.ts"
import type { LeftOut } from "../read/history.ts"
import type { HistoryEvent, Line } from "../read/line.ts"

/** Notices where the reads failed that should have shown, after every fault, what is left. */
export function newLastReads() {
  const open = new Set<string>()
  const answered = new Set<string>()
  return {
    add({ event, request }: Line, parts: readonly string[] | "all"): void {
      if (parts === "all" || !isLast((request ?? { event }).event)) return
      for (const part of parts)
        if (event.type === "ok") answered.add(part)
        else open.add(part)
    },
    leftOut(): readonly LeftOut[] {
      const [first, ...others] = [...open].filter((part) => !answered.has(part))
      if (first === undefined) return []
      const all = others.length === 0 ? first : `${first} and ${counted(others.length, "other part")}`
      return [{ what: `the last read of ${all}`, why: "It has no answer, so what was lost at the end is not noticed." }]
    },
  }
}

const isLast = (event: HistoryEvent & { readonly final?: unknown }): boolean => event.final === true
