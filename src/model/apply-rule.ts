import { QuorateError } from "../support/errors.ts"
import type { ReplacedRule, Rules } from "./rules.ts"

type InputOf<Name extends keyof Rules> = Parameters<Required<Rules>[Name]>[0]
type ResultOf<Name extends keyof Rules> = ReturnType<Required<Rules>[Name]>

const booleans = () => [true, false]
const offsets = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => from + index)

const validResults: { readonly [Name in keyof Required<Rules>]: (input: InputOf<Name>) => readonly unknown[] } = {
  highWatermark: ({ logStartOffset, logEndOffset }) => offsets(logStartOffset, logEndOffset),
  acknowledge: () => ["acknowledge", "wait", "reject"],
  joinIsr: booleans,
  leaveIsr: booleans,
  electLeader: ({ replicas }) => [...replicas, null],
  truncate: ({ logEndOffset }) => offsets(0, logEndOffset),
  kraftVote: booleans,
  kraftElectionQuorum: booleans,
  kraftCommitQuorum: booleans,
  zabVote: booleans,
  zabElectionQuorum: booleans,
  zabCommitQuorum: booleans,
}

/**
 * The decision of the user's rule, or of the original if there is none. The input must share no object with a state.
 * That is because a user's rule could change its input, or keep it. Throws if the rule returns an invalid result.
 */
export function applyRule<Name extends keyof Rules>(
  rules: Rules | undefined,
  name: Name,
  input: InputOf<Name>,
  original: (input: InputOf<Name>) => ResultOf<Name>,
): ResultOf<Name> {
  const rule = rules?.[name] as ReplacedRule<InputOf<Name>, ResultOf<Name>> | undefined
  if (rule === undefined) return original(input)
  const result = rule(input, original)
  const valid = validResults[name](input)
  // With some known bugs the original itself gives an invalid result, such as a leader that is no replica. A rule may pass that on.
  if (valid.includes(result) || result === original(input)) return result
  throw new QuorateError(
    "BAD_MODEL",
    `rule ${name}: it returned ${formatValue(result)}, but must return one of ${valid.map(formatValue).join(", ")}. Its input was ${formatValue(input)}`,
  )
}

function formatValue(value: unknown): string {
  if (value instanceof Promise) return "a promise"
  return typeof value === "object" || typeof value === "string" ? JSON.stringify(value) : String(value)
}
