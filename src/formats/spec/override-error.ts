import { QuorateError } from "../../support/errors.ts"

/** Overrides that a configuration rejects. The message assumes that they come from `--set`. */
export class OverrideError extends QuorateError {
  readonly #problems: readonly string[]

  /** Each problem begins with its override: "kafka.brokers=0: expected …". */
  constructor(...problems: readonly string[]) {
    super("BAD_SPEC", formatProblems("--set ", problems))
    this.#problems = problems
  }

  /** The message for overrides from another source, with `prefix` before each. */
  messageWith(prefix: string): string {
    return formatProblems(prefix, this.#problems)
  }
}

const formatProblems = (prefix: string, problems: readonly string[]): string =>
  problems.map((problem) => `${prefix}${problem}`).join("\n")
