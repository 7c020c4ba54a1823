// Turns a trace into a plan for real servers, or into the reason why there is none.
//
// It keeps only the faults and requests of the trace, and runs them in the model of the real release, settling after
// each. If the violation does not show that way, it searches for broker pauses that bring it back.

import type { KafkaConfig } from "../../../src/driver/instance/kafka-model.ts"
import { listEvents } from "../../../src/engine/random/generate/retime.ts"
import { ruleChoices } from "../../../src/formats/spec/choices.ts"
import { profileIn } from "../../../src/formats/spec/configuration.ts"
import { judgeTrace } from "../../../src/formats/trace/judge.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import { formatTraceStep } from "../../../src/formats/trace/steps.ts"
import { listBrokerIds } from "../../../src/model/broker/index.ts"
import { formatData, formatList } from "../../../src/support/text.ts"
import { findNeededDifferences, findTimingObstacle } from "./diagnose.ts"
import { type DryRun, runInModel } from "./dry-run.ts"
import { type ExternalEvent, numberSteps, withOneController } from "./events.ts"
import { whyNoMove } from "./moves.ts"
import { networkAction, withPartitions } from "./partitions.ts"
import {
  isObstacle,
  newObstacle,
  type ReproductionObstacle,
  type ReproductionPlan,
  type SymptomDetector,
} from "./plan.ts"
import {
  type ConfigDifference,
  createReleaseModel,
  findConfigDifferences,
  hasOneController,
  type ReleaseModel,
} from "./release-model.ts"
import { chooseRelease, profileOfRelease } from "./releases.ts"
import { searchPauses } from "./search-pauses.ts"
import { findUnrunnableMove } from "./statuses.ts"
import { symptoms } from "./symptoms.ts"

/** Starts no server. Without `release`, it takes the release whose rules are nearest to those of the trace. */
export function createPlan(trace: Trace, release?: string): ReproductionPlan | ReproductionObstacle {
  const { system } = trace
  if (system.name !== "kraft" && system.name !== "cluster")
    return newObstacle(
      null,
      `Only traces of the models kraft and cluster can run on real servers. This one is for ${system.name}.`,
    )
  if ((trace.config as KafkaConfig).transactions !== undefined)
    return newObstacle(
      null,
      "A trace with transactions cannot run on real servers, because replay sends no transactional requests.",
    )
  const chosen = chooseRelease(trace, release)
  const found = planForRelease(trace, chosen)
  return { ...found, notes: [...describeDifferences(trace, chosen), ...(found.notes ?? [])] }
}

function planForRelease(trace: Trace, release: string): ReproductionPlan | ReproductionObstacle {
  // `judgeTrace` replays the trace in its own model. Its result has a `step`, the number of steps up to the violation
  // or the goal, only if the trace still gets there. `leftOut` has the steps that `--set` has made impossible.
  const judgement = judgeTrace(trace)
  if (judgement.kind === "refused")
    return newObstacle(
      judgement.refusal.index + 1,
      `The model rejects ${formatTraceStep(judgement.refusal.step)}: ${judgement.refusal.why}.`,
    )
  if (!("step" in judgement))
    return newObstacle(null, `In the model, these steps do not reproduce ${trace.property.name}.`)
  const leftOut = "leftOut" in judgement ? judgement.leftOut[0] : undefined
  if (leftOut !== undefined)
    return newObstacle(leftOut.index + 1, `With --set, the model rejects ${formatTraceStep(leftOut.step)}.`)
  const events = withPartitions(extractEvents(trace, judgement.step), trace.data.steps)
  if (isObstacle(events)) return events
  const impossible = events.map(findObstacle).find((found) => found !== undefined)
  if (impossible !== undefined) return impossible
  const releaseModel = createReleaseModel(trace, release)
  if (events.every(({ action }) => action !== networkAction))
    return planEvents(trace, releaseModel, events, judgement.step)
  const cluster = { ...releaseModel.cluster, hasRelays: true } as const
  const plan = planEvents(trace, { ...releaseModel, cluster, hasRelays: true }, events, judgement.step)
  return { ...plan, notes: [widerCutNote, ...(plan.notes ?? [])] }
}

const widerCutNote =
  "The trace cuts single links. Replay cuts their broker off in both directions, and waits until the cluster has settled."

function extractEvents(trace: Trace, length: number): readonly ExternalEvent[] {
  const config = trace.config as KafkaConfig
  const events = listEvents(trace.model, numberSteps(trace.data.steps.slice(0, length)))
  return hasOneController(config) ? withOneController(events, listBrokerIds(config.kafka).initial) : events
}

function findObstacle(event: ExternalEvent): ReproductionObstacle | undefined {
  const why = whyNoMove(event)
  return why === undefined ? undefined : newObstacle(event.step, `${formatTraceStep(event)} ${why}.`)
}

function planEvents(
  trace: Trace,
  releaseModel: ReleaseModel,
  given: readonly ExternalEvent[],
  length: number,
): ReproductionPlan | ReproductionObstacle {
  const atRest = runInModel(releaseModel, given)
  if (atRest.symptom !== undefined) return assemblePlan(releaseModel, given, atRest, atRest.symptom)
  const events = hasSymptom(releaseModel) ? searchPauses(releaseModel, given) : undefined
  const paused = events && runInModel(releaseModel, events)
  if (events === undefined || paused?.symptom === undefined) return whyNotShown(trace, releaseModel, atRest, length)
  return assemblePlan(releaseModel, events, paused, paused.symptom)
}

const hasSymptom = ({ properties }: ReleaseModel): boolean => properties.some(({ name }) => symptoms.has(name))

function assemblePlan(
  releaseModel: ReleaseModel,
  events: readonly ExternalEvent[],
  { plannedMoves, leftOut }: DryRun,
  symptom: SymptomDetector,
): ReproductionPlan | ReproductionObstacle {
  return (
    findUnrunnableMove(releaseModel.cluster, plannedMoves) ?? {
      cluster: releaseModel.cluster,
      plannedMoves,
      symptom,
      along(rounds) {
        const again = runInModel(releaseModel, events, rounds)
        return again.symptom && again.plannedMoves
      },
      notes: leftOut.map(leftOutNote),
    }
  )
}

/**
 * Explains why there is no plan: a client cannot see the violation, a step needs exact timing, or the real cluster
 * lacks a rule or a setting of the trace. `length` is the number of steps up to the violation.
 */
function whyNotShown(
  trace: Trace,
  releaseModel: ReleaseModel,
  { broken, leftOut }: DryRun,
  length: number,
): ReproductionObstacle {
  const last = length === 0 ? null : length
  const unseen = broken ?? (hasSymptom(releaseModel) ? undefined : trace.property.name)
  if (unseen !== undefined)
    return newObstacle(
      last,
      `The model shows ${unseen}, but replay's admin client cannot observe that in a settled cluster.`,
    )
  const timing = findTimingObstacle(trace, length)
  if (timing !== undefined)
    return newObstacle(timing.step, `${timing.reason} No combination of broker pauses was found that reproduces it.`)
  const needed = findNeededDifferences(trace, length, releaseModel.departures)
  const gone = `In the model of ${releaseModel.cluster.release}, these events do not reproduce ${trace.property.name}.`
  return newObstacle(
    leftOut[0]?.step ?? last,
    needed.length === 0 ? gone : `${gone} They need ${formatDifferences(needed)}.`,
  )
}

const describeValue = (value: unknown): string =>
  typeof value === "string" ? value : formatData(value === undefined ? "unset" : value)

const formatDifferences = (departures: readonly ConfigDifference[]): string =>
  formatList(
    departures.map(
      ({ id, inTrace, inCluster }) => `${id}=${describeValue(inTrace)} (real: ${describeValue(inCluster)})`,
    ),
  )

/** How a real cluster of a release differs from the cluster of a trace: in its version, its rules and its settings. */
function describeDifferences(trace: Trace, release: string): readonly string[] {
  const choices = ruleChoices(trace.system)
  const isRule = ({ id, inTrace, inCluster }: ConfigDifference): boolean => {
    const labels = choices.find((choice) => choice.id === id)?.labels
    return labels !== undefined && [inTrace, inCluster].every((value) => labels[String(value)] !== "setting")
  }
  const note = (what: string, some: readonly ConfigDifference[]): readonly string[] =>
    some.length === 0 ? [] : [`${what}: ${formatDifferences(some)}.`]
  const departures = findConfigDifferences(trace, release)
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

const leftOutNote = (event: ExternalEvent): string =>
  `Step ${event.step}, ${formatTraceStep(event)}, is skipped. It is not possible in a settled cluster, and the violation does not need it.`
