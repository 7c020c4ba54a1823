import type { RuleExpectation } from "../../core/exchange.ts"
import { anyError, errors } from "../../core/pattern.ts"
import type { StrictRule } from "../../core/rule.ts"

export type ErrorNames = readonly [string, ...string[]]

/** The expected response to a request that has to fail. One rule says that it fails, and another one names Kafka's errors. */
export function expectRejection(
  rule: StrictRule,
  exactly: StrictRule,
  ...names: ErrorNames
): readonly RuleExpectation<object>[] {
  return [
    [rule, anyError(names[0])],
    [exactly, ...errors(...names)],
  ]
}
