import type { Happening, Step, Story } from "../../engine/index.ts"
import { processText } from "./descriptions.ts"
import type { Channel } from "./late-channels.ts"

/** Adds the step that only a model with `late` has to its timeline. */
export const withLateSteps = <S>(story: Story<S>): Story<S> => ({
  ...story,
  happenings: (before, after, step, where) => [...deedOf(step), ...story.happenings(before, after, step, where)],
})

function deedOf({ action, choice }: Step): readonly Happening[] {
  return action === "DelayChannel" ? [{ who: channelText(choice as Channel), does: "becomes late" }] : []
}

const kinds: Readonly<Record<string, string>> = {
  zkChannels: "session",
  controllerChannels: "request",
  controllerRequestChannels: "request",
}

/** `the control channel from broker 1 to broker 2` */
function channelText(channel: Channel): string {
  if ("action" in channel) return `the action ${channel.action}`
  const { channels, from, to } = channel
  const kind = kinds[channels] ?? channels.replace(/Channels$/, "")
  return `the ${kind} channel from ${processText(from)} to ${from === to ? "itself" : processText(to)}`
}
