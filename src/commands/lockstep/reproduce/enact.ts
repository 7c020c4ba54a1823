import { applyEvent, withQuorum } from "../../../driver/apply.ts"
import type { DriverState } from "../../../driver/driver.ts"
import { applyEffect } from "../../../engine/index.ts"
import {
  type BrokerId,
  type DataPlane,
  indexOf,
  partitionName,
  type StoredMetadata,
  topicOf,
} from "../../../model/broker/index.ts"
import { finalAnswer } from "../instance/modelled.ts"
import { sendRecord } from "../instance/requests.ts"
import { atRest, delaysIn, type Schedule } from "../instance/schedules.ts"
import type { Move, Round } from "../recording/tape.ts"
import type { OutsideEvent } from "./events.ts"
import { deviations, observed } from "./expectation.ts"
import { movesOf } from "./moves.ts"
import type { Cue, StagedRound } from "./plan.ts"
import { hasOneController, type Setting } from "./setting.ts"
import { canBeDescribed } from "./statuses.ts"

/** The model at rest, and the cues that lead there. */
export interface Progress {
  readonly situation: DriverState
  readonly cues: readonly Cue[]
  /** Absent until the first pause. */
  readonly pauses?: Pauses
}

/** The brokers that are paused. Those in `held` still have their sessions. */
export interface Pauses {
  readonly paused: readonly BrokerId[]
  readonly held: readonly BrokerId[]
}

/** An event that has just happened. Its responses are known once the cluster is at rest. */
interface Begun {
  readonly situation: DriverState
  readonly answersAt?: (atRest: DataPlane) => Round["answers"]
}

export const expectedRounds = (cues: readonly Cue[]): readonly StagedRound[] =>
  cues.map(({ move, expected }) => expected ?? move)

const cuesOf = (step: number | null, moves: readonly Move[], expected: Omit<Round, keyof Move>): readonly Cue[] =>
  moves.map((move, index) => ({
    step,
    move,
    ...(index === moves.length - 1 && { expected: { ...move, ...expected } }),
  }))

const isUnclean = ({ config }: Setting): boolean => config.kafka.uncleanElection === "on"

/** The start state of the model at rest. */
export function opening(setting: Setting): Progress {
  const situation = atRest(setting, setting.atRest, { winner: undefined })
  const { state } = situation
  const spares = Object.keys(state.brokers)
    .map(Number)
    .filter((id) => state.brokers[id]?.status === "absent")
  const moves = openingMoves(setting.metadata(state), spares, isUnclean(setting))
  const answers = Object.fromEntries(Object.keys(moves.at(-1)?.requests ?? {}).map((topic) => [topic, "NONE"]))
  return { situation, cues: cuesOf(null, moves, { ...observed(setting, state), answers }) }
}

/**
 * Lets an event happen in the model, and the cluster come to rest. Undefined if the event is not possible. If the real cluster has
 * played it already, the model takes an order of messages that leads to the same result.
 */
export function enact(
  setting: Setting,
  before: Progress,
  event: OutsideEvent,
  real: readonly Round[],
  waiting: Omit<Schedule, "winner"> = {},
): Progress | undefined {
  const begun =
    event.action === "Produce" ? written(setting, before, event) : happened(setting, before.situation, event)
  if (begun === undefined) return undefined
  const rest = (schedule: Schedule): Progress =>
    withCues(setting, before, event, begun, atRest(setting, begun.situation, { ...waiting, ...schedule }))
  const fair = rest({ winner: real[before.cues.length]?.controller })
  const round = real[fair.cues.length - 1]
  const agrees = ({ cues }: Progress): boolean =>
    deviations(round as Round, expectedRounds(cues).at(-1) as Round).length === 0
  if (round === undefined || agrees(fair)) return fair
  for (const late of delaysIn(fair.situation.trail)) {
    const other = rest({ winner: round.controller, late })
    if (agrees(other)) return other
  }
  return fair
}

function withCues(
  setting: Setting,
  before: Progress,
  event: OutsideEvent,
  begun: Begun,
  situation: DriverState,
): Progress {
  const from = before.situation.state
  const { state } = situation
  const moves = movesOf(event, {
    before: setting.metadata(from),
    after: setting.metadata(state),
    record: from.counters.records + 1,
    uncleanElection: isUnclean(setting),
  })
  const answers = begun.answersAt?.(state) ?? adminAnswers(setting, from, moves.at(-1), state)
  const isSeen = canBeDescribed(setting.cluster, [...expectedRounds(before.cues), ...moves])
  const expected = { ...(isSeen && observed(setting, state)), ...(answers && { answers }) }
  return { situation, cues: [...before.cues, ...cuesOf(event.step, moves, expected)] }
}

/** A request that the model rejects, so that only its response is new. */
export function withRefusal(setting: Setting, { situation, cues }: Progress, move: Move): Progress {
  const { state } = situation
  const answers = adminAnswers(setting, state, move, state)
  return {
    situation,
    cues: [...cues, ...cuesOf(null, [move], { ...observed(setting, state), ...(answers && { answers }) })],
  }
}

function adminAnswers(setting: Setting, from: DataPlane, move: Move | undefined, atRest: DataPlane): Round["answers"] {
  const [topic, request] = Object.entries(move?.requests ?? {})[0] ?? []
  if (topic === undefined || request === undefined || request.is === "write") return undefined
  return { [topic]: finalAnswer(setting.administer(from, topic, request), atRest) }
}

/** The real client sends the record to the leader that it saw last. */
function written(setting: Setting, { situation, cues }: Progress, event: OutsideEvent): Begun | undefined {
  const metadata = setting.metadata(situation.state)
  const record = situation.state.counters.records + 1
  const [move] = movesOf(event, { before: metadata, after: metadata, record, uncleanElection: isUnclean(setting) })
  const [topic, write] = Object.entries(move?.requests ?? {})[0] ?? []
  if (topic === undefined || write?.is !== "write") return undefined
  const { partition = 0 } = write
  const view = expectedRounds(cues).findLast(({ topics }) => topics !== undefined)?.topics?.[topic]?.[partition]
  if (view === undefined) return undefined
  const numbered = applyEffect(situation.state, ({ counters }) => {
    counters.records = record
  })
  const { state, answerAt } = sendRecord(numbered, partitionName(topic, partition), view.leader, write)
  return { situation: { ...situation, state }, answersAt: (atRest) => ({ [topic]: answerAt(atRest) }) }
}

function happened(setting: Setting, before: DriverState, { action, choice }: OutsideEvent): Begun | undefined {
  if (action === "Pause" || action === "Resume") return { situation: before }
  if (hasOneController(setting.config) && action.endsWith("Controller")) {
    const changes = action === "CrashController" ? (["lost"] as const) : (["failover", "back"] as const)
    return { situation: changes.reduce((now, change) => withQuorum(setting, now, change), before) }
  }
  const { broker: _, ...others } = choice as Readonly<Record<string, unknown>>
  const isRequest = "topic" in others || "partition" in others
  if (isRequest && !before.hasQuorum) return undefined
  // With ZooKeeper, a request names the broker that was the controller in the trace.
  const wanted = isRequest && setting.hasZooKeeper ? others : (choice as Readonly<Record<string, unknown>>)
  const situation = applyEvent(setting, before, action, wanted)
  return situation && { situation }
}

/**
 * The moves that bring a new cluster into the start state of the model. Kafka gives a new partition to its first replica. So each
 * topic is created with its leaders first, and the replicas are then put into their order, which changes no leader.
 */
function openingMoves(
  { topics, partitions }: StoredMetadata,
  spares: readonly number[],
  uncleanElection: boolean,
): readonly Move[] {
  const stops = spares.map((id): Move => ({ server: { is: "stop", role: "broker", id } }))
  const creations = Object.entries(topics).map(([topic, { minInsyncReplicas }]): Move => {
    const assignment = partitions
      .filter(({ partition }) => topicOf(partition) === topic)
      .toSorted((a, b) => indexOf(a.partition) - indexOf(b.partition))
      .map(({ leader, replicas }) => replicas.toSorted((a, b) => Number(b === leader) - Number(a === leader)))
    return { requests: { [topic]: { is: "create", assignment, minInsyncReplicas, uncleanElection } } }
  })
  const reorderings = partitions
    .filter(({ leader, replicas }) => leader !== null && leader !== replicas[0])
    .map(
      ({ partition, replicas }): Move => ({
        requests: { [topicOf(partition)]: { is: "reassign", partition: indexOf(partition), replicas } },
      }),
    )
  return [...stops, ...creations, ...reorderings]
}
