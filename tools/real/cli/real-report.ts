// The output of `replay --real`. A plan is a list of moves, each of which is one server event, such as a kill, or some
// client requests. A round is a move with Kafka's responses and the state of the cluster afterwards. An obstacle is the
// reason why a trace has no plan.

import { createStyles, type Io } from "../../../src/cli/io.ts"
import { formatVerdictLines } from "../../../src/cli/replay/verdict-lines.ts"
import type { ClusterShape, PartitionView, ServerEvent, TopicRequest } from "../../../src/driver/instance/recording.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import { partitionName } from "../../../src/model/broker/index.ts"
import { decide } from "../../../src/report/decide.ts"
import type { Cause, Report } from "../../../src/report/report.ts"
import { unreachable } from "../../../src/support/errors.ts"
import { formatCount, formatList } from "../../../src/support/text.ts"
import type { TopicObservation } from "../compare/difference.ts"
import { describeMove, formatObservation } from "../compare/format.ts"
import type { TopicDeviation } from "../reproduce/expectation.ts"
import {
  isObstacle,
  type PlannedMove,
  type ReproductionObstacle,
  type ReproductionPlan,
  type ReproductionRound,
  stillOpen,
} from "../reproduce/plan.ts"
import type { ExecutedMove, ReproductionResult } from "../reproduce/run-plan.ts"

export const describeCluster = ({ release, mode, brokers, quorum }: ClusterShape): string =>
  `${release} with ${formatCount(brokers, "broker")} and ${formatCount(quorum, mode === "kraft" ? "KRaft controller" : "ZooKeeper server")}`

function describeServer(event: ServerEvent): string {
  const { is, role, id } = event
  const server = `${role === "broker" ? role : "quorum server"} ${id}`
  if (is === "heal") return `heal the links of ${server}`
  return is === "start-empty" ? `start ${server} with an empty disk` : describeMove({ server: event })
}

function describeRequest(topic: string, request: TopicRequest): string {
  const partition = partitionName(topic, ("partition" in request && request.partition) || 0)
  switch (request.is) {
    case "write":
      return `write record ${request.record} to ${partition}${request.to === undefined ? "" : ` at broker ${request.to}`} with acks=${request.acks ?? "all"}`
    case "reassign":
      return `reassign ${partition} to ${request.replicas}`
    case "cancel":
      return `cancel the reassignment of ${partition}`
    case "elect-preferred":
      return `elect the preferred leader of ${partition}`
    case "elect-unclean":
      return `elect an unclean leader of ${partition}`
    case "configure":
      return request.minInsyncReplicas === undefined
        ? `allow unclean elections for ${topic}`
        : `set min.insync.replicas of ${topic} to ${request.minInsyncReplicas}`
    case "add-partition":
      return `add a partition to ${topic}`
    default:
      return `${request.is} the topic ${topic}`
  }
}

/** A move with a `timer` only waits. `isInPause` is set while a paused broker still has its session. */
export function formatPlannedMove({ move: { server, requests }, timer, isInPause }: PlannedMove): string {
  if (timer !== undefined)
    return `wait until broker ${timer.broker} ${timer.of === "lag" ? "is too slow for the ISR" : "loses its session"}`
  if (server === undefined) return formatList(Object.entries(requests).map((one) => describeRequest(...one)))
  return server.is === "pause" && !isInPause
    ? `${describeServer(server)} until it loses its session`
    : describeServer(server)
}

/**
 * `answers` has the error name for each request of this round. `late` has the responses to writes that earlier rounds
 * left open.
 */
function formatResponses({ answers = {}, late = {} }: ReproductionRound): readonly string[] {
  const errors = Object.values(answers).filter((answer) => answer !== "NONE")
  return [
    ...errors.map((answer) => (answer === stillOpen ? "it waits" : answer)),
    ...Object.entries(late).map(
      ([record, answer]) => `record ${record} ${answer === "NONE" ? "is acknowledged" : `fails with ${answer}`}`,
    ),
  ]
}

/** An event with Kafka's responses. */
export const formatExecutedMove = ({ plannedMove, round }: ExecutedMove): string =>
  [formatPlannedMove(plannedMove), ...formatResponses(round)].join(": ")

function describePartition({
  leader,
  isr,
  elr,
  replicas,
  adding,
  removing,
  logs,
  staleLeaders = {},
}: PartitionView): string {
  const lists = Object.entries({ ISR: isr, ELR: elr, replicas, adding, removing }).filter(([, ids]) => ids.length > 0)
  const records = leader === null ? undefined : logs[leader]
  const holds = records === undefined ? "(no response)" : `with ${formatCount(records.length, "record")}`
  const led = leader === null ? "no leader" : `leader ${leader} ${holds}`
  const stale = Object.keys(staleLeaders).map(
    (id) => `stale leader ${id} with ${formatCount(logs[Number(id)]?.length ?? 0, "record")}`,
  )
  return [led, ...stale, ...lists.map(([name, ids]) => `${name} ${ids}`)].join(", ")
}

/** An event with Kafka's response, and below it the partitions that have changed. */
export function formatRoundLines(
  { plannedMove, round }: ExecutedMove,
  before: ExecutedMove | undefined,
  io: Io,
): readonly string[] {
  const texts = (executed: Pick<ExecutedMove, "round"> | undefined): readonly string[] =>
    Object.entries(executed?.round.topics ?? {}).flatMap(([topic, views]) =>
      views.map((view, index) => `${partitionName(topic, index)}: ${describePartition(view)}`),
    )
  const changed = texts({ round }).filter((text) => !texts(before).includes(text))
  const lockedOut = round.lockedOut?.map((broker) => `broker ${broker} cannot register`) ?? []
  const unseen = round.topics === undefined ? ["no server can describe the partitions"] : []
  const head = (plannedMove.step === null ? "-" : `${plannedMove.step}.`).padStart(5)
  return [
    `${head} ${formatExecutedMove({ plannedMove, round })}`,
    ...[...changed, ...lockedOut, ...unseen].map((text) => createStyles(io).faint(`        ${text}`)),
  ]
}

const describeSide = ({ answer, ...seen }: TopicObservation): string =>
  `${answer === undefined ? "" : `response ${answer} | `}${formatObservation(seen)}`

export const formatDeviationLines = ({ topic, fields, real, model }: TopicDeviation): readonly string[] => [
  `  ${topic === "" ? "The cluster" : `The topic ${topic}`} differs in ${formatList(fields)}:`,
  `    Kafka: ${describeSide(real)}`,
  `    model: ${describeSide(model)}`,
]

function stepOf(result: ReproductionResult): number | null {
  if (result.answer === "reproduced") return null
  return result.answer === "differs" ? result.plannedMove.step : result.step
}

function describeResult(result: ReproductionResult): readonly [verdict: string, why: string] {
  const step = stepOf(result)
  const at = step === null ? "" : ` at step ${step}`
  switch (result.answer) {
    case "reproduced":
      return ["reproduced", `${result.shown}.`]
    case "differs":
      return [`Kafka differs${at || " outside the steps of the trace"}`, formatPlannedMove(result.plannedMove)]
    case "cannot-be-staged":
      return [`cannot run on real servers${at}`, result.reason]
    default:
      return unreachable(result)
  }
}

/**
 * A violation that real servers have shown always fails (`strict`), even if the file accepts it, because the run has no
 * other aim. If they differ from the model, they have not reached the violation, and the verdict is `unreached`.
 */
export function decideReal(
  trace: Trace,
  result: ReproductionResult,
  { findCause, notes }: { readonly findCause: () => Cause; readonly notes: readonly string[] },
): Report {
  const says = describeResult(result).join(": ")
  const report = decide({
    faults: "given",
    strict: true,
    findings: result.answer === "reproduced" ? [{ property: trace.property.name, says, cause: findCause() }] : [],
    doubts: result.answer === "cannot-be-staged" ? [{ kind: "notOnRealServers", says }] : [],
    notes,
    otherwise: "unreached",
  })
  return { ...report, outcome: result.answer }
}

export const formatRealResult = (result: ReproductionResult, report: Report, io: Io): readonly string[] => [
  ...formatVerdictLines(report, describeResult(result).join(": "), io),
  ...(result.answer === "differs" ? result.deviations.flatMap(formatDeviationLines) : []),
]

/** What `replay --real --json` prints. */
export const realToJson = (
  trace: Trace,
  plan: ReproductionPlan | ReproductionObstacle,
  executed: readonly ExecutedMove[],
  result: ReproductionResult,
  report: Report,
) => ({
  ...report,
  trace: trace.file,
  model: trace.system.name,
  property: trace.property.name,
  cluster: isObstacle(plan) ? null : plan.cluster,
  step: stepOf(result),
  says: describeResult(result).join(": "),
  differences: result.answer === "differs" ? result.deviations : [],
  rounds: executed.map(({ plannedMove, round }) => ({ step: plannedMove.step, ...round })),
})
