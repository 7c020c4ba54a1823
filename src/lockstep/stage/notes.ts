import { ruleChoices } from "../../spec/choices.ts"
import { profileIn } from "../../spec/configuration.ts"
import type { Trace } from "../../trace/read.ts"
import { stepText } from "../../trace/steps.ts"
import { listed, textOf } from "../../trace/text.ts"
import type { OutsideEvent } from "./events.ts"
import { profileOfRelease } from "./releases.ts"
import type { Departure, Setting } from "./setting.ts"

const valueText = (value: unknown): string => (value === undefined ? "unset" : textOf(value))

const departuresText = (departures: readonly Departure[]): string =>
  listed(departures.map(({ id, inTrace, inCluster }) => `${id}=${valueText(inTrace)} (here: ${valueText(inCluster)})`))

/** One sentence for the rules of a trace that the release lacks, and one for the settings that the real cluster cannot take. */
function departureSentences({ system }: Trace, { departures, cluster }: Setting): readonly string[] {
  const choices = ruleChoices(system)
  const isRule = ({ id, inTrace, inCluster }: Departure): boolean => {
    const labels = choices.find((choice) => choice.id === id)?.labels
    return labels !== undefined && [inTrace, inCluster].every((value) => labels[String(value)] !== "setting")
  }
  const [rules, settings] = [departures.filter(isRule), departures.filter((one) => !isRule(one))]
  return [
    ...(rules.length === 0
      ? []
      : [`The trace has rules that ${cluster.release} does not have: ${departuresText(rules)}.`]),
    ...(settings.length === 0
      ? []
      : [`The trace has settings that the real cluster does not take: ${departuresText(settings)}.`]),
  ]
}

/** How the real cluster differs from the cluster of a trace whose violation it can show all the same. */
export function departureNotes(trace: Trace, setting: Setting): readonly string[] {
  const { release } = setting.cluster
  const profile = profileIn(trace.system, trace.config)
  const other =
    profile === null || profile === profileOfRelease(trace, release).name
      ? []
      : [`The trace is of ${profile}, and runs on ${release}.`]
  const sentences = departureSentences(trace, setting)
  return [
    ...other,
    ...(sentences.length === 0 ? [] : [`${sentences.join(" ")} The model shows the violation without them too.`]),
  ]
}

/** Why the model of a release does not show the violation of a trace. */
export const lackedBy = (trace: Trace, setting: Setting): string =>
  [
    `In the model of ${setting.cluster.release}, these events do not show ${trace.property.name}.`,
    ...departureSentences(trace, setting),
  ].join(" ")

export const leftOutNotes = (events: readonly OutsideEvent[]): readonly string[] =>
  events.map(
    (event) =>
      `Step ${event.step}, ${stepText(event)}, is left out: it is not possible at rest, and the violation does not need it.`,
  )
