import { ruleChoices } from "../../../formats/spec/choices.ts"
import { profileIn } from "../../../formats/spec/configuration.ts"
import { judgeTrace } from "../../../formats/trace/judge.ts"
import type { Trace } from "../../../formats/trace/read.ts"
import { formatTraceStep } from "../../../formats/trace/steps.ts"
import { upTo } from "../../../model/up-to.ts"
import { formatData, formatList } from "../../../support/text.ts"
import type { KafkaConfig } from "../instance/modelled.ts"
import { withPauses } from "../pauses/search.ts"
import { neededDepartures, timingObstacle } from "./blame.ts"
import { type OutsideEvent, outsideEvents, withOneController } from "./events.ts"
import { whyNoMove } from "./moves.ts"
import { type Obstacle, obstacle, type Plan, type Symptom } from "./plan.ts"
import { type Rehearsal, rehearse } from "./rehearse.ts"
import { profileOfRelease, releaseFor } from "./releases.ts"
import { type Departure, departuresIn, hasOneController, type Setting, settingFor } from "./setting.ts"
import { unplayable } from "./statuses.ts"
import { symptoms } from "./symptoms.ts"

/**
 * Turns a trace into moves for real servers, and tries them in the model. It starts no server. Without `release`, it takes the
 * release that is nearest to the trace.
 */
export function planOf(trace: Trace, release?: string): Plan | Obstacle {
  const { system } = trace
  if (system.name !== "kraft" && system.name !== "cluster")
    return obstacle(
      null,
      `Only traces of the models kraft and cluster can run on real servers. This one is for ${system.name}.`,
    )
  if ((trace.config as KafkaConfig).transactions !== undefined)
    return obstacle(
      null,
      "A trace with transactions cannot run on real servers, because replay sends no transactional requests.",
    )
  const chosen = releaseFor(trace, release)
  const found = planFor(trace, chosen)
  return { ...found, notes: [...departureNotes(trace, chosen), ...(found.notes ?? [])] }
}

function planFor(trace: Trace, release: string): Plan | Obstacle {
  const judgement = judgeTrace(trace)
  if (judgement.kind === "refused")
    return obstacle(
      judgement.refusal.index + 1,
      `The model rejects ${formatTraceStep(judgement.refusal.step)}: ${judgement.refusal.why}.`,
    )
  if (!("step" in judgement))
    return obstacle(null, `In the model, these steps do not reproduce ${trace.property.name}.`)
  const leftOut = "leftOut" in judgement ? judgement.leftOut[0] : undefined
  if (leftOut !== undefined)
    return obstacle(leftOut.index + 1, `With --set, the model rejects ${formatTraceStep(leftOut.step)}.`)
  const events = eventsOf(trace, judgement.step)
  const impossible = events.map(impossibility).find((found) => found !== undefined)
  return impossible ?? planIn(trace, settingFor(trace, release), events, judgement.step)
}

function eventsOf(trace: Trace, length: number): readonly OutsideEvent[] {
  const config = trace.config as KafkaConfig
  const events = outsideEvents(trace, trace.data.steps.slice(0, length))
  return hasOneController(config) ? withOneController(events, upTo(config.kafka.brokers)) : events
}

function impossibility(event: OutsideEvent): Obstacle | undefined {
  const why = whyNoMove(event)
  return why === undefined ? undefined : obstacle(event.step, `${formatTraceStep(event)} ${why}.`)
}

function planIn(trace: Trace, setting: Setting, given: readonly OutsideEvent[], length: number): Plan | Obstacle {
  const atRest = rehearse(setting, given)
  if (atRest.symptom !== undefined) return planWith(setting, given, atRest, atRest.symptom)
  const events = hasSymptom(setting) ? withPauses(setting, given) : undefined
  const paused = events && rehearse(setting, events)
  if (events === undefined || paused?.symptom === undefined) return whyNotShown(trace, setting, atRest, length)
  return planWith(setting, events, paused, paused.symptom)
}

const hasSymptom = ({ properties }: Setting): boolean => properties.some(({ name }) => symptoms.has(name))

function planWith(
  setting: Setting,
  events: readonly OutsideEvent[],
  { cues, leftOut }: Rehearsal,
  symptom: Symptom,
): Plan | Obstacle {
  return (
    unplayable(setting.cluster, cues) ?? {
      cluster: setting.cluster,
      cues,
      symptom,
      along(rounds) {
        const again = rehearse(setting, events, rounds)
        return again.symptom && again.cues
      },
      notes: leftOut.map(leftOutNote),
    }
  )
}

function whyNotShown(trace: Trace, setting: Setting, { broken, leftOut }: Rehearsal, length: number): Obstacle {
  const last = length === 0 ? null : length
  const unseen = broken ?? (hasSymptom(setting) ? undefined : trace.property.name)
  if (unseen !== undefined)
    return obstacle(
      last,
      `The model shows ${unseen}, but replay's admin client cannot observe that in a settled cluster.`,
    )
  const timing = timingObstacle(trace, length)
  if (timing !== undefined)
    return obstacle(timing.step, `${timing.reason} No combination of broker pauses was found that reproduces it.`)
  const needed = neededDepartures(trace, length, setting.departures)
  const gone = `In the model of ${setting.cluster.release}, these events do not reproduce ${trace.property.name}.`
  return obstacle(leftOut[0]?.step ?? last, needed.length === 0 ? gone : `${gone} They need ${departuresText(needed)}.`)
}

const valueText = (value: unknown): string => (value === undefined ? "unset" : formatData(value))

const departuresText = (departures: readonly Departure[]): string =>
  formatList(
    departures.map(({ id, inTrace, inCluster }) => `${id}=${valueText(inTrace)} (real: ${valueText(inCluster)})`),
  )

/** How a real cluster of a release differs from the cluster of a trace: in its version, its rules and its settings. */
function departureNotes(trace: Trace, release: string): readonly string[] {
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

const leftOutNote = (event: OutsideEvent): string =>
  `Step ${event.step}, ${formatTraceStep(event)}, is skipped. It is not possible in a settled cluster, and the violation does not need it.`
