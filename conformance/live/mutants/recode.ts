import { errorCode } from "../../../tools/wire/kafka/errors.ts"
import type { Api } from "../../../tools/wire/kafka/messages.ts"
import { editResponse, type FilterHooks } from "../server-mutant.ts"

type ErrorName = Parameters<typeof errorCode>[0]

function replace(value: unknown, from: number, to: number): void {
  if (typeof value !== "object" || value === null || Buffer.isBuffer(value)) return
  if ("errorCode" in value && value.errorCode === from) value.errorCode = to
  for (const inner of Object.values(value)) replace(inner, from, to)
}

/** The hooks of a server that gives one error in place of another, wherever it is in the responses of some APIs. */
export function recode(from: ErrorName, to: ErrorName, ...apis: readonly Api[]): () => FilterHooks {
  const hook = editResponse((response) => replace(response, errorCode(from), errorCode(to)))
  return () => Object.fromEntries(apis.map((api) => [api, hook]))
}
