import { isFatalExit } from "../core/events.ts"
import type { KafkaRunEvent, KafkaRunEvents } from "../judge/events.ts"
import { type InputRecordEvent, isOvertaken } from "../judge/ledger.ts"
import type { KafkaRunState } from "../judge/run-state.ts"
import type { ApplicationViolation } from "../judge/verdict.ts"
import type { ApplicationProperty, FaultKind } from "../types.ts"

/*
 * Collects the events about the one record that shows a violation. The timeline and the choice of a fix start from
 * these.
 */

/** The events about the record that shows a violation. */
export interface RecordTrace {
  readonly run: KafkaRunState
  readonly property: ApplicationProperty
  readonly isLoss: boolean
  /**
   * Undefined if the outputs name no input. The trace is then about the last records that were fetched before the first
   * fault.
   */
  readonly id: string | undefined
  readonly input: InputRecordEvent | undefined
  /** The record that overtook it, or its partner in a join. */
  readonly partner: string | undefined
  /** The last event by which an instance got the record: a fetch, an HTTP request, or a reported send. */
  readonly taken: Pick<KafkaRunEvent<"start">, "instance" | "number" | "at"> | undefined
  readonly fetches: readonly KafkaRunEvent<"fetch">[]
  readonly outputs: readonly KafkaRunEvent<"output">[]
  /** The first commit beyond it. */
  readonly commit: KafkaRunEvent<"commit"> | undefined
  /** The end of the instance that took it on, unless that instance lasted for the whole run. */
  readonly exit: KafkaRunEvent<"exit"> | undefined
  readonly isSkipped: boolean
}

export const coversInput = ({ partition, from, to }: KafkaRunEvent<"fetch">, { place }: InputRecordEvent): boolean =>
  place?.partition === partition && from <= place.offset && place.offset < to

/** The requests for the latest offset after which an instance began to read there. Others only measure the lag. */
export function findSkips({ latest, fetch }: KafkaRunEvents): readonly KafkaRunEvent<"latest">[] {
  return latest.filter(({ instance, partition, from, to, number }) => {
    const own = fetch.filter((one) => one.instance === instance && one.partition === partition)
    const reached = own.findLast((one) => one.number < number)?.to ?? from
    return reached < to && own.find((one) => one.number > number)?.from === to
  })
}

/** The nearest input with the same key in another topic. */
function findJoinPartner({ inputs }: KafkaRunState, input: InputRecordEvent | undefined): string | undefined {
  if (input === undefined || input.key === null) return undefined
  const distance = ({ number }: InputRecordEvent): number => Math.abs(number - input.number)
  const partners = inputs.filter(({ key, topic }) => key === input.key && topic !== input.topic)
  return partners.sort((one, other) => distance(one) - distance(other))[0]?.id
}

function findLastDelivery({ events, inputs }: KafkaRunState, id: string | undefined): RecordTrace["taken"] {
  if (id === undefined)
    return events.fetch.findLast(({ from, to, number }) => from < to && number < (events.fault[0]?.number ?? 0))
  const input = inputs.find((one) => one.id === id)
  if (input === undefined) return events.report.find((one) => one.id === id)
  if (input.place) return events.fetch.findLast((one) => coversInput(one, input))
  const { at, number } = events.input.find((one) => one.id === id) ?? input
  const server = events.start.findLast((one) => one.number < input.number)
  return server && { instance: server.instance, at, number }
}

export function traceRecord(run: KafkaRunState, violation: ApplicationViolation): RecordTrace {
  const { events, inputs, history, difference } = run
  const { property, id } = violation
  const skips = findSkips(events)
  const skipped = inputs.filter((one) => skips.some((skip) => coversInput(skip, one)))
  const isDifferent = property === "same-as-baseline"

  const input = inputs.find((one) => one.id === id)
  const taken = findLastDelivery(run, id)
  const isLoss =
    property === "at-least-once" ||
    property === "nothing-lost" ||
    (isDifferent && difference?.isLoss === true) ||
    (property === "catches-up" && id !== undefined && isOvertaken(run, id))
  const partner = violation.overtakenBy ?? (isLoss || isDifferent ? findJoinPartner(run, input) : undefined)
  const endedAt = events.end[0]?.number ?? 0
  return {
    run,
    property,
    isLoss,
    id,
    input,
    partner,
    taken,
    fetches: events.fetch.filter((one) => input && coversInput(one, input)),
    outputs: history.filter(({ ids }) => id !== undefined && ids.includes(id)).map(({ output }) => output),
    commit: events.commit.find((one) => (input ? coversInput(one, input) : taken && one.number > taken.number)),
    exit: events.exit.find(({ instance, number }) => instance === taken?.instance && number < endedAt),
    isSkipped: isDifferent ? skipped.length > 0 : isLoss && skipped.some((one) => one.id === id || one.id === partner),
  }
}

/** The first such fault that was in effect while an instance had the record. */
export function findFaultOnRecord(
  { run: { events }, taken, exit }: RecordTrace,
  kinds: readonly FaultKind[],
): KafkaRunEvent<"fault"> | undefined {
  if (taken === undefined) return undefined
  return events.fault.find(({ fault, number }) => {
    const recovery = events.recovery.find(({ of }) => of === number)
    const wasOver = recovery !== undefined && recovery.number < taken.number
    return kinds.includes(fault.kind) && !wasOver && (!exit || number < exit.number)
  })
}

/** The errors that the instance got after it took the record on. */
export const listErrors = ({ run, taken }: RecordTrace, api: string): readonly KafkaRunEvent<"error">[] =>
  run.events.error.filter((one) => one.api === api && one.instance === taken?.instance && one.number > taken.number)

/** Whether the instance that had the record was killed or crashed, and so could not finish its work. */
export function endedAbruptly({ run, exit }: RecordTrace): boolean {
  if (exit === undefined) return false
  const isKilled = run.events.fault.some(({ fault, lanes }) => fault.kind === "kill" && lanes.includes(exit.instance))
  return isKilled || !exit.isRequested || isFatalExit(exit)
}
