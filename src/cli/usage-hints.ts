import { QuorateError } from "../support/errors.ts"

/** What is printed beside an error: lines after its message, and fields beside `error` in the JSON document. */
interface Hints {
  readonly lines: readonly string[]
  readonly json: object
}

/** A usage error that comes with something that the user may have meant. */
export class UsageErrorWithHints extends QuorateError {
  readonly hints: Hints

  constructor(message: string, hints: Hints) {
    super("USAGE", message)
    this.hints = hints
  }
}
