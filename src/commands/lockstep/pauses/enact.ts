import type { StepHistory } from "../../../driver/driver.ts"
import type { Step } from "../../../engine/index.ts"
import { type BrokerId, brokerProcess, type DataPlane } from "../../../model/broker/index.ts"
import { isUp } from "../../../model/broker/liveness.ts"
import type { Schedule } from "../instance/schedules.ts"
import { controllerIn, errorName } from "../instance/view.ts"
import type { Round } from "../recording/tape.ts"
import { enact, expectedRounds, type Pauses, type Progress } from "../reproduce/enact.ts"
import type { OutsideEvent } from "../reproduce/events.ts"
import { observed } from "../reproduce/expectation.ts"
import { type Cue, type StagedRound, stillOpen } from "../reproduce/plan.ts"
import type { Setting } from "../reproduce/setting.ts"
import { brokerOf, isKill, timerOf } from "./events.ts"

export const pausesIn = ({ pauses }: Progress): Pauses => pauses ?? { paused: [], held: [] }

/**
 * Lets an event happen while brokers may be paused, and lets all other processes come to rest. Undefined if a real cluster cannot
 * do that. The steps in `late` wait until nothing else can happen.
 */
export function enactWithPauses(
  setting: Setting,
  before: Progress,
  event: OutsideEvent,
  real: readonly Round[],
  late?: Schedule["late"],
): Progress | undefined {
  if (!isPossible(setting, before, event)) return undefined
  const pauses = pausesAfter(pausesIn(before), event)
  const waits = waitsFor(pauses.paused, pauses.held)
  const never: Schedule["never"] = (step) =>
    waits(step) || (event.action === "Resume" && readsSingleBatch(step, brokerOf(event)))
  const after = enact(setting, before, event, real, { never, ...(late && { late }) })
  if (after === undefined || (before.pauses === undefined && pauses.paused.length === 0)) return after
  if (pauses.held.length > 0 && !isKill(event) && !hasWitness(after.situation.state, pauses)) return undefined
  const added = after.cues.slice(before.cues.length)
  const cues = added.map((cue) => timed(setting, before, { ...after, pauses }, event, cue))
  return { ...after, pauses, cues: [...before.cues, ...cues] }
}

function isPossible(setting: Setting, before: Progress, event: OutsideEvent): boolean {
  const { state, hasQuorum } = before.situation
  const { paused, held } = pausesIn(before)
  const broker = brokerOf(event)
  const timer = timerOf(event)
  if (event.action === "Pause")
    return hasQuorum && staysUp(state, broker) && !paused.includes(broker) && controllerIn(setting, state) !== broker
  if (event.action === "Resume") return paused.includes(broker)
  // The timers of all held brokers run at once.
  if (timer !== undefined)
    return held.length === 0 ? timer.of === "session" && !paused.includes(broker) : `${held}` === `${broker}`
  if (event.action === "ShutDownBroker" && paused.includes(broker)) return false
  if (event.action === "Produce") return !paused.some((one) => leadsTarget(setting, state, event, one))
  // Sessions start again with a new leader of the quorum.
  return held.length === 0 || !/(Controller|Server)$/.test(event.action)
}

/** Whether a broker runs, and has not begun to stop. */
const staysUp = (state: DataPlane, broker: BrokerId): boolean =>
  isUp(state, broker) && state.brokers[broker]?.shutdown === null

/** When a paused leader resumes, a write that waits in its socket races with the metadata. */
function leadsTarget(setting: Setting, state: DataPlane, { choice }: OutsideEvent, broker: BrokerId): boolean {
  const { partition } = choice as { readonly partition: string }
  return setting.metadata(state).partitions.some((one) => one.partition === partition && one.leader === broker)
}

function pausesAfter({ paused, held }: Pauses, event: OutsideEvent): Pauses {
  const broker = brokerOf(event)
  const without = (brokers: readonly BrokerId[]): readonly BrokerId[] => brokers.filter((one) => one !== broker)
  const including = (brokers: readonly BrokerId[]): readonly BrokerId[] => [...without(brokers), broker].toSorted()
  if (event.action === "Pause") return { paused: including(paused), held: including(held) }
  if (event.action === "ExpireSession") return { paused: including(paused), held: without(held) }
  return event.action === "Resume" || isKill(event)
    ? { paused: without(paused), held: without(held) }
    : { paused, held }
}

const brokersIn = ({ brokers }: DataPlane): readonly BrokerId[] => Object.keys(brokers).map(Number)

/** A client needs one broker that responds, to see when the next event can follow. Only a kill is over at once. */
const hasWitness = (state: DataPlane, { paused }: Pauses): boolean =>
  brokersIn(state).some((broker) => isUp(state, broker) && !paused.includes(broker))

const hasTimerFired = (trail: StepHistory | null, since: StepHistory | null): boolean =>
  trail !== null && trail !== since && (trail.steps.some(isTimer) || hasTimerFired(trail.before, since))

/** Adds the pause and the timer to a planned move, and drops the logs that a client cannot read from its expected state. */
function timed(setting: Setting, before: Progress, after: Progress, event: OutsideEvent, cue: Cue): Cue {
  const { state, trail } = after.situation
  const { paused, held } = pausesIn(after)
  const wasHeld = pausesIn(before).held.length > 0
  const endsAtOnce = wasHeld && event.action === "Resume" && !hasTimerFired(trail, before.situation.trail)
  const isInPause = held.length > 0 || endsAtOnce
  const timer = wasHeld ? timerOf(event) : undefined
  const move = timer === undefined ? cue.move : { requests: {} }
  const how = { step: cue.step, move, ...(isInPause && { isInPause }), ...(timer && { timer }) }
  if (cue.expected === undefined) return how
  const stopping = brokersIn(state).filter((broker) => isUp(state, broker) && !staysUp(state, broker))
  const { topics, answers } = cue.expected
  const isSeen = isInPause ? hasWitness(state, pausesIn(after)) : topics !== undefined
  const expected = {
    ...move,
    ...(answers && { answers }),
    ...(isSeen && observed(setting, state, [...paused, ...stopping])),
    ...lateAnswers(expectedRounds(before.cues), state),
  }
  return { ...how, expected: isInPause ? withOpenWrite(expected) : expected }
}

/** The records that some rounds have written, and whose answers had not come by their end. */
function openRecords(rounds: readonly StagedRound[]): readonly number[] {
  const opened = rounds.flatMap(({ requests = {}, answers = {} }) =>
    Object.entries(requests).flatMap(([topic, request]) =>
      request.is === "write" && answers[topic] === stillOpen ? [request.record] : [],
    ),
  )
  return opened.filter((record) => rounds.every(({ late }) => late?.[record] === undefined))
}

/** The responses that the model has by now for the writes that were open after some rounds. */
function lateAnswers(rounds: readonly StagedRound[], state: DataPlane): Pick<StagedRound, "late"> {
  const open = openRecords(rounds)
  const answers = Object.values(state.clientChannels)
    .flat()
    .flatMap((message) =>
      message.kind === "ProduceResponse" && open.includes(message.value)
        ? [[message.value, errorName(message.error ?? "NONE")] as const]
        : [],
    )
  return answers.length === 0 ? {} : { late: Object.fromEntries(answers) }
}

/** A write without a response times out in a cluster at rest. During a pause it continues waiting. */
function withOpenWrite(round: StagedRound): StagedRound {
  const [topic = "", request] = Object.entries(round.requests ?? {})[0] ?? []
  const isOpen = request?.is === "write" && round.answers?.[topic] === "REQUEST_TIMED_OUT"
  return isOpen ? { ...round, answers: { [topic]: stillOpen } } : round
}

/** The fields of a choice that can name a broker. */
interface Parties {
  readonly broker?: BrokerId
  readonly controller?: BrokerId
  readonly client?: unknown
  readonly follower?: BrokerId
  readonly leader?: BrokerId
}

/** Without a follower, `leader` is a server of ZooKeeper. */
function concerns({ choice }: Step, id: BrokerId): boolean {
  const { broker, controller, client, follower, leader } = choice as Parties
  return [broker, controller, follower, follower && leader].includes(id) || client === brokerProcess(id)
}

/** Real servers take these steps when a long timer fires. */
const isTimer = ({ action }: Step): boolean =>
  ["ExpireLostSession", "ShrinkIsr", "StopWithoutController"].includes(action)

/**
 * The steps that wait while brokers are paused. A paused broker sends nothing, and its open requests have ended. While one of them
 * is `held`, which means that it still has its session, the pause is too short for any timer.
 */
const waitsFor =
  (paused: readonly BrokerId[], held: readonly BrokerId[]) =>
  (step: Step): boolean =>
    paused.some((broker) => concerns(step, broker)) || (held.length > 0 && isTimer(step))

/** A broker that resumes fetches all metadata that it has missed, and applies it as one change. */
const readsSingleBatch = (step: Step, broker: BrokerId): boolean =>
  step.action === "ReadMetadata" && concerns(step, broker) && (step.choice as { readonly upTo: string }).upTo === "next"
