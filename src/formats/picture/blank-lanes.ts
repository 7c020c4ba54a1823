import type { DrawnStep, TraceDiagram } from "./picture.ts"

/**
 * A summary says nothing about a process that runs and holds nothing. That reads well at the start, but a step that
 * empties a broker or restarts it would show no result. So a lane that becomes blank gets a word, until it changes again.
 */
export function labelBlankLanes<S extends DrawnStep>(picture: TraceDiagram<S>): TraceDiagram<S> {
  let before = picture.start
  const steps = picture.steps.map((step) => {
    const blank = picture.lanes.filter((lane) => !step.summary[lane] && before[lane])
    const labels = blank.map((lane) => [lane, labelAfter(before[lane] ?? "")])
    before = { ...step.summary, ...Object.fromEntries(labels) }
    return { ...step, summary: before }
  })
  return { ...picture, steps }
}

/** The word for a lane that has become blank: `empty` if it had records such as `r1`, and `up` if its process was down. */
function labelAfter(previous: string): string {
  if (/\br\d+\b|^empty$/.test(previous)) return "empty"
  return /^(is )?(down|absent)\b|^up$/.test(previous) ? "up" : ""
}
