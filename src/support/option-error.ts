import { QuorateError } from "./errors.ts"

/** A wrong option. A caller that knows where the user wrote it, such as in a config file, can report `says` there. */
export class OptionError extends QuorateError {
  /** The name of a flag without its hyphens, or that of a library's option. */
  readonly option: string
  readonly says: string

  constructor(option: string, says: string, shownAs = option) {
    super("USAGE", `${shownAs}: ${says}`)
    this.option = option
    this.says = says
  }
}

/** An `OptionError` for a flag of the command line, whose message names it with its hyphens. */
export const flagError = (flag: string, says: string): OptionError => new OptionError(flag, says, `--${flag}`)
