import type { Happening, Step, Story, Summary } from "../../../../engine/index.ts"
import { type ActionDescriptions, describeAction } from "../../../timeline-parts.ts"
import type { AsyncIsrConfig } from "./config.ts"
import { type AsyncIsrState, endOf, highWatermark, theLeader } from "./state.ts"

/** What a trace shows: how many records each replica has, and which ISR the controller and the leader know. */
export const createAsyncIsrTimeline = (config: Pick<AsyncIsrConfig, "pendingIsr">): Story<AsyncIsrState> => ({
  summary: (state) => summarise(state, config),
  happenings: describeStep,
  legend: "Replica 1 leads; below each replica is the number of its records.",
})

function summarise(state: AsyncIsrState, config: Pick<AsyncIsrConfig, "pendingIsr">): Summary {
  const { controller, leader, offsets } = state
  return {
    ...Object.fromEntries(Object.keys(offsets).map((id) => [`replica ${id}`, String(endOf(state, Number(id)))])),
    "stored ISR": controller.isr.join(","),
    "leader's ISR": leader.isr.join(","),
    "asked for": leader.pendingIsr.join(","),
    "high watermark": String(highWatermark(state, config)),
  }
}

/** Descriptions of steps that may change nothing which the timeline shows. */
const minorActionDescriptions: ActionDescriptions = {
  ControllerShrinkIsr: ["the controller", "removes replica {replica} from the ISR", "minor"],
  ControllerHandleRequest: ["the controller", "receives the request for the ISR {isr}", "minor"],
  LeaderRequestShrinkIsr: ["the leader", "tries to remove replica {replica} from the ISR", "minor"],
  LeaderRequestExpandIsr: ["the leader", "tries to add replica {replica} to the ISR", "minor"],
  LeaderWrite: ["the leader", "receives a record", "minor"],
  LeaderHandleUpdate: ["the leader", "receives version {version} of the ISR", "minor"],
  FollowerReplicate: ["replica {replica}", "fetches", "minor"],
}

function describeStep(before: AsyncIsrState, after: AsyncIsrState, step: Step): readonly Happening[] {
  const grown = Object.keys(after.offsets)
    .map(Number)
    .filter((id) => endOf(after, id) > endOf(before, id))
  const was = before.controller
  const is = after.controller
  const asked =
    after.leader.pendingIsr.join() === before.leader.pendingIsr.join() ? "" : after.leader.pendingIsr.join(",")
  return [
    ...grown.map((id) => ({
      who: `replica ${id}`,
      does: id === theLeader ? "appends a record" : "replicates a record",
    })),
    ...(is.version === was.version ? [] : [{ who: "the controller", does: `stores the ISR ${is.isr.join(",")}` }]),
    ...(asked === "" ? [] : [{ who: "the leader", does: "requests an ISR change" }]),
    ...(after.leader.version === before.leader.version
      ? []
      : [{ who: "the leader", does: `learns that the ISR is ${after.leader.isr.join(",")}` }]),
    ...describeAction(minorActionDescriptions, step),
  ]
}
