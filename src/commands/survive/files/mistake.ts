import { QuorateError } from "../../../support/errors.ts"
import { inputError } from "../../../support/problem.ts"
import type { Place } from "./setting.ts"

/** The error for an invalid line of input. */
export const mistakeAt = ({ file, line }: Place, says: string): Error =>
  line === 0
    ? new QuorateError("BAD_SPEC", `${file}: ${says}`)
    : inputError("BAD_SPEC", file, [{ line, column: 1, says }])
