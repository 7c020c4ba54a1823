import * as z from "zod"
import { applyEffect, type Model } from "../../engine/index.ts"
import type { NetworkedState } from "./faults.ts"
import { withLate } from "./late.ts"
import { deliver, type PromptAction, withDeliveries } from "./prompt.ts"

/** The setting `late`. It has no default value, so that traces and saved searches without it stay the same. */
export const lateConfig = z
  .int()
  .min(0)
  .max(10_000)
  .optional()
  .describe(
    "How many channels of the kinds in `prompt` can become late in one run; 0 if left out. A channel is one kind of connection from one process to another, or one prompt action that needs no message. Any channel can become late at any time. From then on its messages arrive in steps of their own. A larger number only adds runs.",
  )

/** Applies the settings `prompt` and `late` to a model in which every message takes a step of its own. */
export function withTiming<S extends NetworkedState>(
  model: Model<S>,
  prompt: readonly PromptAction<S>[],
  late = 0,
): Model<S> {
  // No step precedes the initial state, so the messages that are in flight there are delivered now.
  const started = { ...model, initial: applyEffect(model.initial, (draft) => deliver<S>(draft, prompt)) }
  return late > 0 && prompt.length > 0 ? withLate(started, prompt, late) : withDeliveries(started, prompt)
}

interface Timing {
  readonly prompt: readonly string[]
  readonly late?: number | undefined
}

/** Says which runs a verdict covers, if a scenario sets `late`. */
export function listTimingNotes<S extends object>({ prompt, late = 0 }: Timing, model: Model<S>): readonly string[] {
  if (late === 0) return []
  const channels = model.actions.find(({ name }) => name === "DelayChannel")?.choices.length
  if (channels === undefined) return [`late: ${late} changes nothing. Without \`prompt\`, every message can be late.`]
  const all = `${channels} prompt ${channels === 1 ? "channel" : "channels"} (${prompt.join(", ")})`
  return [
    late >= channels
      ? `late: ${late} is enough for the ${all}. The verdict means the same as without \`prompt\`.`
      : `late: in each run, any ${late} of the ${all} can become late. The others deliver immediately. The verdict does not cover runs with more late channels.`,
  ]
}
