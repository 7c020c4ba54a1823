import { createDraft } from "immer"
import { current, original } from "./snapshots.ts"

/** The key under which immer's drafts hold their data. Immer's `isDraft`, `original` and `current` read it. */
export const immerState: unique symbol = Symbol.for("immer-state") as never

/**
 * What immer's functions find in one of our drafts: the data of a real draft of immer that went through the same changes.
 * A user's model may call them. Immer's production builds have other names for this data, and understand none of
 * it. Our own `original` and `current` always work.
 */
export function immerStateOf(draft: object): unknown {
  const before = original(draft)
  const now = current(draft)
  const immers = createDraft(before) as Record<PropertyKey, unknown>
  if (now === before) return immers[immerState]
  if (Array.isArray(now)) immers.length = now.length
  else for (const name of Object.keys(immers)) if (!(name in now)) delete immers[name]
  Object.assign(immers, now)
  return immers[immerState]
}
