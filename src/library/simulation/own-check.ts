import { QuorateError } from "../../support/errors.ts"
import { formatData } from "../../support/text.ts"
import type { Simulation } from "./simulate.ts"

/** A promise or a list is never false, so its failure would pass. An `expect` of a test runner returns nothing, or an object of its own. */
export function passes(check: ((cluster: Simulation) => unknown) | undefined, cluster: Simulation): boolean {
  const result = check?.(cluster)
  if (result instanceof Promise) {
    result.catch(() => {})
    throw new QuorateError(
      "USAGE",
      "check must not be async. For an asynchronous test, use clusterRuns with fc.asyncProperty",
    )
  }
  const isData =
    Array.isArray(result) ||
    (result !== undefined &&
      (result === null || typeof result !== "object" || Object.getPrototypeOf(result) === Object.prototype))
  if (isData && typeof result !== "boolean")
    throw new QuorateError("USAGE", `check: expected true, false or nothing as its result, found ${formatData(result)}`)
  return result !== false
}
