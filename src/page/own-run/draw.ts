import type { Replay } from "../../commands/replay/replay.ts"
import type { Where } from "../../engine/index.ts"
import { type DrawnRun, drawRun, type RunSection } from "../../formats/picture/run.ts"
import { listLossSteps } from "../../incidents/judge/losses/loss-watch.ts"
import { narrowStory, type TimelineFocus } from "../../incidents/report/timeline-focus.ts"
import type { TracePage } from "../page-data.ts"

/** Draws a reader's run with the partitions of its page. `sections` has the headings of its steps. */
export function drawOwnRun(page: TracePage, replayed: Replay, sections: readonly RunSection[]): DrawnRun {
  const { judgement, report, steps, aftermath, trace } = replayed
  const violation = judgement.kind === "violated" && report.verdict === "violated" ? judgement : undefined
  const losses = listLossSteps(aftermath.run?.states ?? [])
  const harmed = [violation?.where.partition, ...losses.map(({ partition }) => partition)]
  const { legend } = page.run.picture
  const { focus, isWidened } = focusOn(page.model, trace.model, harmed)
  // The steps after the violation are drawn too, as `later` ones.
  const end = violation?.step ?? steps.length
  const drawn = drawRun(focus, {
    ...violation,
    model: trace.model,
    property: trace.property.name,
    where: violation?.where ?? focus.where,
    isBroken: violation !== undefined,
    steps: steps.slice(0, end),
    later: steps.slice(end),
    losses,
  })
  // The page's legend names its partitions, so it is kept only if the run shows the same ones.
  const picture = isWidened || legend === undefined ? drawn.picture : { ...drawn.picture, legend }
  return { ...drawn, picture, sections: [...sections, ...drawn.sections] }
}

/**
 * Narrows the model's story to the partitions that the page shows, and those that the run harms. The page shows those in
 * `followed`, or else the one in its violation's `where`. `isWidened` says that the run has added some.
 */
function focusOn(
  { where, followed }: TracePage["model"],
  model: TimelineFocus["model"],
  harmed: readonly unknown[],
): { readonly focus: TimelineFocus; readonly isWidened: boolean } {
  const { partition, ...others }: Where = where
  const shown = followed ?? (typeof partition === "string" ? [partition] : undefined)
  const more = harmed.filter((one): one is string => typeof one === "string" && shown?.includes(one) === false)
  const isWidened = more.length > 0
  if (shown === undefined || model.story === undefined || (followed === undefined && !isWidened))
    return { focus: { model, where }, isWidened: false }
  const story = narrowStory(model.story, [...shown, ...more])
  return { focus: { model: { ...model, story }, where: isWidened ? others : where }, isWidened }
}
