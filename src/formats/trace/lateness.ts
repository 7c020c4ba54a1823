/**
 * Decides which messages a timeline points out as delayed. Almost every message waits for some steps, so a message
 * counts as late only if something important happens while it is in flight. It is shown if its arrival has a visible
 * effect, or if it is the first late one on its link. `sent` and `ended` are positions in the list of moments, which
 * are the steps and substeps of the trace.
 */
import type { InFlightMessage, Model, Where } from "../../engine/index.ts"
import { type MessageDelivery, trackDeliveries } from "./deliveries.ts"
import { isMajor, type TraceMoment } from "./moments.ts"

/** The messages that a reader must know to be late. */
export const findLateDeliveries = <S extends object>(
  model: Model<S>,
  moments: readonly TraceMoment<S>[],
  where: Where,
): readonly MessageDelivery[] => selectLateDeliveries(model, moments, trackDeliveries(model, moments, where))

/** Like `findLateDeliveries`, for a caller that has tracked all messages already. */
export function selectLateDeliveries<S extends object>(
  model: Model<S>,
  moments: readonly TraceMoment<S>[],
  all: readonly MessageDelivery[],
): readonly MessageDelivery[] {
  const late = all.filter((one) => isLate(model, moments, one))
  // A message without a visible effect only shows that its receiver lags. The first such message on a link is enough
  // for that, so one that waits behind another is left out.
  const isBehind = (one: MessageDelivery, other: MessageDelivery): boolean =>
    !other.message.isRoutine &&
    isOnSameLink(one.message, other.message) &&
    other.sent < one.sent &&
    one.sent < other.ended
  const leadsQueue = (one: MessageDelivery): boolean =>
    !one.message.isRoutine && !late.some((other) => isBehind(one, other))
  const shown = late.filter((one) => hasEffect(moments, all, one) || leadsQueue(one))
  // If the other receivers of the same message were left out, a reader would think that they have it.
  const isCopy = (one: MessageDelivery, other: MessageDelivery): boolean =>
    one.sent === other.sent && one.message.content === other.message.content
  return late.filter(
    (one) => shown.includes(one) || (!one.message.isRoutine && shown.some((other) => isCopy(one, other))),
  )
}

const isOnSameLink = (a: InFlightMessage, b: InFlightMessage): boolean => a.from === b.from && a.to === b.to

/**
 * A message is late if it waits during a leader change (`isTurn`), a fault or a user's request. A routine message is late only
 * during a leader change, or a fault of one of its two processes.
 */
function isLate<S extends object>(
  { actions }: Model<S>,
  moments: readonly TraceMoment<S>[],
  { message, sent, ended, end }: MessageDelivery,
): boolean {
  if (moments[sent]?.number === moments[ended]?.number) return false
  const overtakes = ({ step, happenings }: TraceMoment<S>): boolean => {
    const kind = actions.find(({ name }) => name === step.action)?.kind
    if (happenings.some(({ isTurn }) => isTurn)) return true
    if (!message.isRoutine) return kind === "fault" || kind === "workload"
    return kind === "fault" && happenings.some(({ who }) => who === message.from || who === message.to)
  }
  return moments.slice(sent + 1, end === "lost" ? ended + 1 : ended).some(overtakes)
}

/** Whether the arrival of a message changes something that a reader sees, or causes a message that is no routine. */
function hasEffect<S>(
  moments: readonly TraceMoment<S>[],
  all: readonly MessageDelivery[],
  { ended, end }: MessageDelivery,
): boolean {
  const number = moments[ended]?.number
  const startsStep = moments[ended - 1]?.number !== number
  const caused = startsStep ? moments.filter((one) => one.number === number) : moments.slice(ended, ended + 1)
  const isSeen = caused.some((one) => one.happenings.some(isMajor))
  return end === "arrived" && (isSeen || all.some(({ sent, message }) => sent === ended && !message.isRoutine))
}
