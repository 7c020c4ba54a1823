import { QuorateError } from "../../../support/errors.ts"
import { refusal } from "../../../support/problem.ts"
import type { Place } from "./setting.ts"

/** The refusal of an input for a mistake in one line. */
export const mistakeAt = ({ file, line }: Place, says: string): Error =>
  line === 0 ? new QuorateError("BAD_SPEC", `${file}: ${says}`) : refusal("BAD_SPEC", file, [{ line, column: 1, says }])
