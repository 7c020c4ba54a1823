import type { Model, Violation } from "../../engine/index.ts"
import { QuorateError } from "../../support/errors.ts"
import { buildTimeline } from "./timeline.ts"
import { formatTimeline, formatWhereAndWhy } from "./timeline-table.ts"

const plain = (text: string): string => text

/**
 * Formats a counterexample as the command line prints it: a timeline, the violating step, and where the property fails.
 * The model's `story` selects what to show of each state. Without it, each step gets a line with its changes.
 *
 * @example
 * if (report.violation) console.log(storyText(model, report.violation))
 */
export function storyText<S extends object>(model: Model<S>, violation: Violation, width = 120): string {
  if (!Array.isArray(model?.actions) || !Array.isArray(violation?.steps))
    throw new QuorateError(
      "USAGE",
      "storyText: expected a model and a violation. Write: if (report.violation) storyText(model, report.violation)",
    )
  const { unsettledAfter } = violation
  const emphasis = { strong: plain, faint: plain, bad: plain }
  const timeline = buildTimeline(model, violation)
  const table = formatTimeline(timeline, { width, emphasis, isBroken: true, unsettledAfter })
  return [...table, ...formatWhereAndWhy(timeline, width)].join("\n")
}
