import { parseFailure } from "../../../src/commands/survive/required-failure.ts"
import { decideRequirement } from "../../../src/commands/survive/verdict.ts"
import { readInputs } from "../../../src/deployment/files/read-inputs.ts"
import type { ClusterOverrides } from "../../../src/deployment/interpret/cluster-overrides.ts"
import { interpretInputs } from "../../../src/deployment/interpret/interpret.ts"
import { QuorateError } from "../../../src/support/errors.ts"

/** The verdicts of `survive --require` on one text, or on texts by their file names. */
export function gate(
  input: string | Record<string, string>,
  requires = "any broker",
  given: ClusterOverrides = {},
): string {
  try {
    const verdicts = interpretInputs(
      readInputs([], { texts: typeof input === "string" ? { input } : input }),
      given,
    ).map((one) => decideRequirement(one, requires, parseFailure(one.layout, requires)))
    return verdicts
      .map(({ isMet, doubts }) => (isMet ? "passes" : doubts.length > 0 ? `undecided: ${doubts}` : "fails"))
      .join()
  } catch (error) {
    if (error instanceof QuorateError) return `refused: ${error.message}`
    throw error
  }
}
