import type { Step } from "../../../engine/index.ts"
import type { Observer } from "../follow/index.ts"
import type { HistoryLine } from "../read/line.ts"
import { outcomeOf } from "../read/skipped.ts"
import type { RegisterEvent } from "./events.ts"
import type { VisibleRegister } from "./model.ts"

/** How the lines about one register are steps of its model. This defines a correct register; the checker is compared with it. */
export const registerObserver: Observer<VisibleRegister, HistoryLine<RegisterEvent>> = {
  hidden: ["TakesEffect"],
  shows: (line) => [line.request === undefined ? onRequest(line) : onResponse(line, line.request)],
}

function onRequest({ number: id, event }: HistoryLine<RegisterEvent>): Step {
  const { f, value, from = null } = event
  return f === "read" ? { action: "Read", choice: id } : { action: "Write", choice: { id, value, from } }
}

function onResponse(
  { event }: HistoryLine<RegisterEvent>,
  { number: id, event: { f } }: HistoryLine<RegisterEvent>,
): Step {
  const outcome = outcomeOf(event)
  if (f === "read") return { action: "HasRead", choice: { id, value: outcome === "ok" ? event.value : undefined } }
  return { action: outcome === "ok" ? "Written" : outcome === "fail" ? "Refused" : "Unanswered", choice: id }
}
