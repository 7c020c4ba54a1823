import type { z } from "zod"

/**
 * Checks an event, and accepts two things that recorders write differently. Numbers may be text, as clients in JavaScript
 * give offsets. `null` means that a field was not recorded. Data that is right already costs nothing more.
 */
export function parsedLeniently<T>(
  schema: z.ZodType<T>,
  data: unknown,
): { readonly value: T } | { readonly data: unknown } {
  const strict = schema.safeParse(data)
  if (strict.success) return { value: strict.data }
  const copy = structuredClone(data)
  for (const { path } of strict.error.issues) correct(copy, path)
  const lenient = schema.safeParse(copy)
  return lenient.success ? { value: lenient.data } : { data: copy }
}

/** Corrects the value that a path leads to. */
function correct(data: unknown, path: readonly PropertyKey[]): void {
  let part = data as Record<PropertyKey, unknown>
  for (const key of path.slice(0, -1)) part = part[key] as typeof part
  const key = path.at(-1)
  if (key === undefined) return
  const value = part[key]
  if (value === null) delete part[key]
  else if (typeof value === "string" && /^-?\d+$/.test(value)) part[key] = Number(value)
}
