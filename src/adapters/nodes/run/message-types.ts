// The message types that a written run names. A misspelt one would silently deliver nothing, and the run would pass.

import { QuorateError } from "../../../support/errors.ts"
import { formatSuggestion } from "../../../support/nearest.ts"
import { findIntendedName } from "../../../support/similar-names.ts"
import type { NodeRun } from "../../protocol/node-types.ts"

/**
 * Returns a note for each type that no node has sent. A run may name such a type, because a fix can keep a message from being sent.
 * But the run is refused if the type looks like a misspelling of a sent type that the event does not name. It is also refused if
 * none of the types in an event's `only` was sent.
 */
export function checkMessageTypes({ events }: NodeRun, sent: readonly string[]): readonly string[] {
  const notes: string[] = []
  for (const [at, { op, only, messages = [] }] of events.entries()) {
    const named = [...new Set([...(only ?? []), ...messages.map(({ type }) => type)])]
    const unnamed = sent.filter((type) => !named.includes(type))
    for (const type of named.filter((one) => !sent.includes(one))) {
      const problem = `Event ${at + 1} (${op}) names the message type ${type}, which no node has sent`
      if (findIntendedName(type, unnamed) !== undefined || only?.every((one) => !sent.includes(one)))
        throw new QuorateError("BAD_TRACE", `${problem}${formatSuggestion(type, sent)}`)
      notes.push(`${problem}.`)
    }
  }
  return notes
}
