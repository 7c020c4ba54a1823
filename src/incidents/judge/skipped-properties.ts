// Stops checking the properties that an incident's `allowedLosses` gives up after a fault.

import type { Property } from "../../engine/index.ts"
import { type AllowedLosses, withAllowedLosses } from "../../formats/spec/allowed-losses.ts"
import type { Trace } from "../../formats/trace/read.ts"

/**
 * Applies the property names under `allowedLosses` of a file, which skip those properties after a fault. What `affected`
 * accepts stays checked, so that the result can name it.
 */
export function withSkippedProperties(
  { system, model }: Pick<Trace, "system" | "model">,
  allowedLosses: AllowedLosses | undefined,
  properties: readonly Property<object>[],
): readonly Property<object>[] {
  const entries = Object.entries(allowedLosses ?? {})
  const named = entries.map(([key, names]) => [key, names.filter((name) => name !== "affected")])
  return entries.length === 0 ? properties : withAllowedLosses(system, model, properties, Object.fromEntries(named))
}
