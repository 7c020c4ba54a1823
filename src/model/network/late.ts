/**
 * Implements the setting `late`, a middle way between delivering messages at once and delaying each of them. Each
 * prompt action is split in two by its guard: on a channel that is not late it happens within the step that enables it,
 * and on a late channel it is a step of its own. The fault `DelayChannel` makes a channel late.
 */
import type { Draft } from "immer"
import type { Happening, Step, Story } from "../../engine/index.ts"
import { type Action, action, type Components, type Model } from "../../engine/model.ts"
import { formatProcess } from "./descriptions.ts"
import type { NetworkedState } from "./faults.ts"
import {
  channelName,
  type DelayableChannel,
  isLate,
  isLateStep,
  listChannels,
  type WithLateChannels,
} from "./late-channels.ts"
import { type PromptAction, withDeliveries } from "./prompt.ts"

/**
 * A model whose prompt actions happen at once, except on up to `late` channels of each run. The messages of a late channel
 * arrive in protocol steps of their own. So every fair run delivers them, also while faults stay.
 */
export function withLate<S extends NetworkedState>(
  model: Model<S>,
  prompt: readonly PromptAction<S>[],
  late: number,
): Model<S> {
  const atOnce = prompt.map((one) => ({
    ...one,
    action: onlyIf(one.action, (state, choice) => !isLateStep(one, state, choice)),
  }))
  const actions = model.actions.map((given) => {
    const one = prompt.find((each) => each.action === given)
    return one === undefined ? given : onlyIf(given, (state, choice) => isLateStep(one, state, choice))
  })
  const initial = { ...model.initial, budgets: { ...model.initial.budgets, late }, lateChannels: {} }
  const components = { ...model.components, lateChannels: "each" } as Components<S>
  const split: Model<S> = { ...model, components, initial, actions }
  const delivering = withDeliveries(split, atOnce)
  const { story } = delivering
  return {
    ...delivering,
    actions: [...delivering.actions, delayChannel(listChannels(prompt))],
    ...(story && { story: withLateSteps(story) }),
  }
}

const onlyIf = <S>(given: Action<S>, also: Action<S>["guard"]): Action<S> => ({
  ...given,
  guard: (state, choice) => given.guard(state, choice) && also(state, choice),
})

/** A channel is late for the rest of the run. This step delivers nothing, so several channels can become late together. */
const delayChannel = <S extends NetworkedState>(choices: readonly DelayableChannel[]): Action<S> =>
  action<S, DelayableChannel>("DelayChannel", {
    kind: "fault",
    spends: "late",
    cites: ["network.fifo"],
    choices,
    guard: (state, channel) => !isLate(state, channelName(channel)),
    effect(draft, channel) {
      const state = draft as unknown as Draft<NetworkedState & WithLateChannels>
      state.lateChannels[channelName(channel)] = true
    },
  })

/** Adds the step that only a model with `late` has to its timeline. */
const withLateSteps = <S>(story: Story<S>): Story<S> => ({
  ...story,
  happenings: (before, after, step, where) => [...describeDelay(step), ...story.happenings(before, after, step, where)],
})

function describeDelay({ action, choice }: Step): readonly Happening[] {
  return action === "DelayChannel" ? [{ who: formatChannel(choice as DelayableChannel), does: "becomes late" }] : []
}

const kinds: Readonly<Record<string, string>> = {
  zkChannels: "session",
  controllerChannels: "request",
  controllerRequestChannels: "request",
}

/** `the control channel from broker 1 to broker 2` */
function formatChannel(channel: DelayableChannel): string {
  if ("action" in channel) return `the action ${channel.action}`
  const { channels, from, to } = channel
  const kind = kinds[channels] ?? channels.replace(/Channels$/, "")
  return `the ${kind} channel from ${formatProcess(from)} to ${from === to ? "itself" : formatProcess(to)}`
}
