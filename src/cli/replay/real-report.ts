import type { Seen } from "../../commands/lockstep/instance/difference.ts"
import { seenText } from "../../commands/lockstep/instance/words.ts"
import type { ClusterShape, PartitionView, Request, ServerEvent } from "../../commands/lockstep/recording/tape.ts"
import type { Deviation } from "../../commands/lockstep/reproduce/expectation.ts"
import type { Played, Staged } from "../../commands/lockstep/reproduce/perform.ts"
import {
  type Cue,
  isObstacle,
  type Obstacle,
  type Plan,
  type StagedRound,
  stillOpen,
} from "../../commands/lockstep/reproduce/plan.ts"
import type { Trace } from "../../formats/trace/read.ts"
import { partitionName } from "../../model/broker/index.ts"
import { unreachable } from "../../support/errors.ts"
import { formatCount, formatList, wrapText } from "../../support/text.ts"
import { exitCodes } from "../exit.ts"
import { type Io, paintFor } from "../io.ts"

export const realExitCodes = {
  reproduced: exitCodes.violated,
  "cannot-be-staged": exitCodes.undecided,
  differs: exitCodes.unreached,
} as const satisfies Record<Staged["answer"], number>

export const clusterText = ({ release, mode, brokers, quorum }: ClusterShape): string =>
  `${release} with ${formatCount(brokers, "broker")} and ${formatCount(quorum, mode === "kraft" ? "KRaft controller" : "ZooKeeper server")}`

function serverText({ is, role, id }: ServerEvent): string {
  const server = `${role === "broker" ? role : "quorum server"} ${id}`
  return is === "start-empty" ? `start ${server} with an empty disk` : `${is} ${server}`
}

function requestText(topic: string, request: Request): string {
  const partition = partitionName(topic, ("partition" in request && request.partition) || 0)
  switch (request.is) {
    case "write":
      return `write record ${request.record} to ${partition} with acks=${request.acks ?? "all"}`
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

export function cueText({ move: { server, requests }, timer, isInPause }: Cue): string {
  if (timer !== undefined)
    return `wait until broker ${timer.broker} ${timer.of === "lag" ? "is too slow for the ISR" : "loses its session"}`
  if (server === undefined) return formatList(Object.entries(requests).map((one) => requestText(...one)))
  return server.is === "pause" && !isInPause ? `${serverText(server)} until it loses its session` : serverText(server)
}

function answerTexts({ answers = {}, late = {} }: StagedRound): readonly string[] {
  const errors = Object.values(answers).filter((answer) => answer !== "NONE")
  return [
    ...errors.map((answer) => (answer === stillOpen ? "it waits" : answer)),
    ...Object.entries(late).map(
      ([record, answer]) => `record ${record} ${answer === "NONE" ? "is acknowledged" : `fails with ${answer}`}`,
    ),
  ]
}

/** An event with Kafka's responses. */
export const playedText = ({ cue, round }: Played): string => [cueText(cue), ...answerTexts(round)].join(": ")

function partitionText({ leader, isr, elr, replicas, adding, removing, logs }: PartitionView): string {
  const lists = Object.entries({ ISR: isr, ELR: elr, replicas, adding, removing }).filter(([, ids]) => ids.length > 0)
  const records = leader === null ? undefined : logs[leader]
  const holds = records === undefined ? "(no response)" : `with ${formatCount(records.length, "record")}`
  const led = leader === null ? "no leader" : `leader ${leader} ${holds}`
  return [led, ...lists.map(([name, ids]) => `${name} ${ids}`)].join(", ")
}

/** An event with Kafka's response, and below it the partitions that have changed. */
export function roundLines({ cue, round }: Played, before: Played | undefined, io: Io): readonly string[] {
  const texts = (played: Pick<Played, "round"> | undefined): readonly string[] =>
    Object.entries(played?.round.topics ?? {}).flatMap(([topic, views]) =>
      views.map((view, index) => `${partitionName(topic, index)}: ${partitionText(view)}`),
    )
  const changed = texts({ round }).filter((text) => !texts(before).includes(text))
  const lockedOut = round.lockedOut?.map((broker) => `broker ${broker} cannot register`) ?? []
  const unseen = round.topics === undefined ? ["no server can describe the partitions"] : []
  const head = (cue.step === null ? "-" : `${cue.step}.`).padStart(5)
  return [
    `${head} ${playedText({ cue, round })}`,
    ...[...changed, ...lockedOut, ...unseen].map((text) => paintFor(io).faint(`        ${text}`)),
  ]
}

const sideText = ({ answer, ...seen }: Seen): string =>
  `${answer === undefined ? "" : `response ${answer} | `}${seenText(seen)}`

export const deviationLines = ({ topic, fields, real, model }: Deviation): readonly string[] => [
  `  ${topic === "" ? "The cluster" : `The topic ${topic}`} differs in ${formatList(fields)}:`,
  `    Kafka: ${sideText(real)}`,
  `    model: ${sideText(model)}`,
]

function stepOf(staged: Staged): number | null {
  if (staged.answer === "reproduced") return null
  return staged.answer === "differs" ? staged.cue.step : staged.step
}

function answerText(staged: Staged): readonly [verdict: string, why: string] {
  const step = stepOf(staged)
  const at = step === null ? "" : ` at step ${step}`
  switch (staged.answer) {
    case "reproduced":
      return ["reproduced", `${staged.shown}.`]
    case "differs":
      return [`Kafka differs${at || " outside the steps of the trace"}`, cueText(staged.cue)]
    case "cannot-be-staged":
      return [`cannot run on real servers${at}`, staged.reason]
    default:
      return unreachable(staged)
  }
}

export function answerLines(staged: Staged, io: Io): readonly string[] {
  const { strong, bad } = paintFor(io)
  const [verdict, why] = answerText(staged)
  const mark = staged.answer === "reproduced" ? bad("✗") : strong("-")
  return [
    ...wrapText(`${mark} ${strong(verdict)}: ${why}`, io.width, "", "  "),
    ...(staged.answer === "differs" ? staged.deviations.flatMap(deviationLines) : []),
  ]
}

/** What `replay --real --json` prints. */
export const realJson = (trace: Trace, plan: Plan | Obstacle, played: readonly Played[], staged: Staged) => ({
  verdict: staged.answer,
  trace: trace.file,
  model: trace.system.name,
  property: trace.property.name,
  cluster: isObstacle(plan) ? null : plan.cluster,
  notes: [...trace.notes, ...(plan.notes ?? [])],
  step: stepOf(staged),
  says: answerText(staged).join(": "),
  differences: staged.answer === "differs" ? staged.deviations : [],
  rounds: played.map(({ cue, round }) => ({ step: cue.step, ...round })),
})
