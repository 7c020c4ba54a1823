import { ruleChoices } from "../../../formats/spec/choices.ts"
import { profileIn } from "../../../formats/spec/configuration.ts"
import type { Trace } from "../../../formats/trace/read.ts"
import { stepText } from "../../../formats/trace/steps.ts"
import { listed, textOf } from "../../../support/text.ts"
import type { OutsideEvent } from "./events.ts"
import { profileOfRelease } from "./releases.ts"
import { type Departure, departuresIn } from "./setting.ts"

const valueText = (value: unknown): string => (value === undefined ? "unset" : textOf(value))

export const departuresText = (departures: readonly Departure[]): string =>
  listed(departures.map(({ id, inTrace, inCluster }) => `${id}=${valueText(inTrace)} (real: ${valueText(inCluster)})`))

/** How a real cluster of a release differs from the cluster of a trace: in its version, its rules and its settings. */
export function departureNotes(trace: Trace, release: string): readonly string[] {
  const choices = ruleChoices(trace.system)
  const isRule = ({ id, inTrace, inCluster }: Departure): boolean => {
    const labels = choices.find((choice) => choice.id === id)?.labels
    return labels !== undefined && [inTrace, inCluster].every((value) => labels[String(value)] !== "setting")
  }
  const note = (what: string, some: readonly Departure[]): readonly string[] =>
    some.length === 0 ? [] : [`${what}: ${departuresText(some)}.`]
  const departures = departuresIn(trace, release)
  const profile = profileIn(trace.system, trace.config)
  const isOther = profile !== null && profile !== profileOfRelease(trace, release).name
  return [
    ...(isOther ? [`The trace is for ${profile}, but the real servers run ${release}.`] : []),
    ...note(`Rules of the trace that ${release} does not have`, departures.filter(isRule)),
    ...note(
      "Settings of the trace that are not applied to the real cluster",
      departures.filter((one) => !isRule(one)),
    ),
  ]
}

export const leftOutNote = (event: OutsideEvent): string =>
  `Step ${event.step}, ${stepText(event)}, is skipped. It is not possible in a settled cluster, and the violation does not need it.`
