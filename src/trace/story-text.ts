import type { Model, Violation } from "../engine/index.ts"
import { QuorateError } from "../errors.ts"
import { storyOf } from "./story.ts"
import { storyLines } from "./story-lines.ts"
import { wrapped } from "./text.ts"
import { whereText } from "./where.ts"

const plain = (text: string): string => text

/**
 * A violation as a short story, as the command line prints it: what happened, the step that breaks the promise, and where.
 * A model decides with its `story` what is shown of a state. Without one, every step has a line with what it changed.
 */
export function storyText<S extends object>(model: Model<S>, violation: Violation, width = 120): string {
  if (!Array.isArray(model?.actions) || !Array.isArray(violation?.steps))
    throw new QuorateError(
      "USAGE",
      "storyText: expected a model and a violation. Write: if (report.violation) storyText(model, report.violation)",
    )
  const { steps, healing, loop, where, unsettledAfter } = violation
  const emphasis = { strong: plain, faint: plain, bad: plain }
  const place = whereText(where)
  return [
    ...storyLines(storyOf(model, { steps, healing, loop, where }), { width, emphasis, isBroken: true, unsettledAfter }),
    ...(place === "" ? [] : wrapped(`Where: ${place}`, width, "  ", "    ")),
  ].join("\n")
}
