// Translates the link cuts of a trace into network partitions. The model cuts single links in one direction, but a
// replay can only cut off one broker in both directions: from the quorum, from the other brokers, or from both.

import type { ServerEvent } from "../../../src/driver/instance/recording.ts"
import type { Step } from "../../../src/engine/index.ts"
import { formatTraceStep } from "../../../src/formats/trace/steps.ts"
import type { ExternalEvent } from "./events.ts"
import { brokerOf } from "./pause-events.ts"
import { isObstacle, newObstacle, type ReproductionObstacle } from "./plan.ts"

/** The action name of the event that cuts off a broker, or heals that cut. Its choice is a `ServerEvent`. */
export const networkAction = "ChangeNetwork"

const isBroker = (process: string): boolean => process.startsWith("broker")

function endsOf({ choice }: Step): readonly string[] {
  const { from, to } = choice as { readonly from: string; readonly to: string }
  return [from, to]
}

export const healCut = ({ role, id }: ServerEvent, step: number | null = null): ExternalEvent => ({
  action: networkAction,
  choice: { is: "heal", role, id },
  step,
})

/**
 * Replaces each period in which links are cut by one network partition that includes them. `steps` are all steps of the
 * trace.
 */
export function withPartitions(
  events: readonly ExternalEvent[],
  steps: readonly Step[],
): readonly ExternalEvent[] | ReproductionObstacle {
  const start = events.findIndex(({ action }) => action === "CutLink")
  if (start < 0) return events
  const end = findLastHeal(events, start)
  const period = events.slice(start, end)
  const cut = findCoveringCut(period.filter(({ action }) => action === "CutLink"))
  if (isObstacle(cut)) return cut
  const later = withPartitions(events.slice(end + 1), steps)
  if (isObstacle(later)) return later
  const during = period.filter(({ action }) => action !== "CutLink" && action !== "HealLink")
  return [
    ...events.slice(0, start),
    { action: networkAction, choice: cut, step: period[0]?.step ?? null },
    ...during.map((event) => withReceiver(event, cut.id, steps)),
    ...events.slice(end, end + 1).map(({ step }) => healCut(cut, step)),
    ...later,
  ]
}

/** The index of the event after which all links work again, or the number of events. */
function findLastHeal(events: readonly ExternalEvent[], start: number): number {
  let cutLinks = 0
  for (let index = start; index < events.length; index += 1) {
    if (events[index]?.action === "CutLink") cutLinks += 1
    if (events[index]?.action === "HealLink") cutLinks -= 1
    if (cutLinks === 0) return index
  }
  return events.length
}

function findCoveringCut(cuts: readonly ExternalEvent[]): ServerEvent | ReproductionObstacle {
  const ends = cuts.flatMap(endsOf)
  let common = ends.filter(isBroker)
  for (const cut of cuts) {
    const own = endsOf(cut)
    const refuse = (why: string) => newObstacle(cut.step, `${formatTraceStep(cut)} ${why}.`)
    if (own.some((end) => end.startsWith("client")))
      return refuse("cuts off a client, and replay cuts only links between servers")
    if (!own.some(isBroker)) return refuse("splits the quorum, and replay cannot choose which of its servers leads")
    common = common.filter((broker) => own.includes(broker))
    if (common.length === 0) return refuse("concerns a second broker, and replay cuts off one at a time")
  }
  const [broker = ""] = common
  const others = ends.filter((end) => end !== broker)
  const cut = { is: "cut", role: "broker", id: Number(broker.replace("broker", "")) } as const
  if (others.every(isBroker)) return { ...cut, from: "brokers" }
  return { ...cut, from: others.some(isBroker) ? "all" : "quorum" }
}

/** A write that the cut broker handles in the trace goes to that broker, even if another one leads by now. */
function withReceiver(event: ExternalEvent, broker: number, steps: readonly Step[]): ExternalEvent {
  if (event.action !== "Produce") return event
  const handled = steps.slice(event.step ?? 0).find(({ action }) => action === "HandleProduce")
  return handled && brokerOf(handled) === broker
    ? { ...event, choice: { ...(event.choice as object), to: broker } }
    : event
}
