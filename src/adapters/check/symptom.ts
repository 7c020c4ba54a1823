// When two failures are the same one. Shrinking keeps the symptom of a failure, and a known failure is recognized by it.

import { RuleViolation } from "../protocol/rules.ts"
import type { FinishedAdapterRun } from "../result/finished-run.ts"

type AdapterFailure = NonNullable<FinishedAdapterRun["failure"]>

/** Two assertions with the same text differ in their line. */
const sourceLocation = /\.(?:c|cc|cpp|cs|erl|ex|go|h|hpp|java|js|kt|py|rb|rs|scala|ts|zig):\d+|", line \d+/g

const varyingParts = [
  // Kafka's UUIDs, which are 16 bytes in base64.
  /(?<![\w-])[\w-]{21}[AQgw](?![\w-])/g,
  // Addresses, hashes and other UUIDs.
  /\b0x[\da-f]+\b|\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|\b[\da-f]{6,}\b/gi,
  // The temporary folder of a run.
  /\/(?:tmp|var\/folders)\/\S*\//g,
  // What `formatValues` leaves out, and the last word of a truncated message.
  /…\d+ more…|\w*…$/g,
]

/** The words and comparisons of a message, without its numbers. Each counts once, so the length of a list does not matter. */
function listWords(message: string): readonly string[] {
  const text = varyingParts.reduce((rest, part) => rest.replace(part, " "), message)
  return [...new Set([...(text.match(/\p{L}+|[<>!=]=|[<>]/gu) ?? []), ...(message.match(sourceLocation) ?? [])])]
}

/** The rule, and what the message says of it apart from the node, the step and the values. */
export function symptomOf(failure: AdapterFailure): string {
  const rule = failure instanceof RuleViolation ? failure.rule : "error"
  return [rule, ...listWords(failure.problem)].join(" ")
}

export const haveSameSymptom = ({ failure }: FinishedAdapterRun, { failure: other }: FinishedAdapterRun): boolean =>
  failure !== undefined && other !== undefined && symptomOf(failure) === symptomOf(other)
