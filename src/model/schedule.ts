import type { Action } from "../engine/model.ts"

/** The names in a text, which white space separates. */
export const splitWords = (text: string): readonly string[] => text.trim().split(/\s+/)

/**
 * Puts actions in a fixed order, whatever the order in which a model lists them: first those of `schedule`, then the
 * others by name.
 *
 * A cluster's start state is computed by running steps in this order, and `prompt` delivers messages in it. Another
 * order could give another start state, from which stored traces would no longer replay. Therefore the order within a
 * `schedule` never changes. A new action needs no entry, but must not run before the start state is reached.
 */
export function inFixedOrder<S>(actions: readonly Action<S>[], schedule: readonly string[]): readonly Action<S>[] {
  const rank = ({ name }: Action<S>): number => (schedule.includes(name) ? schedule.indexOf(name) : schedule.length)
  return actions.toSorted((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1))
}
