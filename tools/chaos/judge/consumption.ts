import { groupBy } from "../../../src/support/collections.ts"
import type { MatchedOutput } from "./events.ts"
import { findRunningInstances, type KafkaRunEvents, listUsed } from "./events.ts"
import type { InputRecordEvent, RecordLedger } from "./ledger.ts"
import { isOwnInput } from "./ledger.ts"
import { isDeadLetter, type RunSpecification } from "./specification.ts"

/*
 * Works out from fetches and commits which inputs the application has moved past. An input without an output is lost if
 * it has been passed, and may only be late otherwise.
 */

/** How far the application has got in its topics. */
export interface ConsumerProgress {
  isCommitted(record: Pick<InputRecordEvent, "place">): boolean
  /** How often a fetch has returned it. An HTTP request is delivered once. */
  deliveries(input: InputRecordEvent): number
  /** Whether Kafka will not deliver it again. */
  isConsumed(input: InputRecordEvent): boolean
  /** Whether nothing in Kafka will make the application work on it again. */
  isPassed(input: InputRecordEvent): boolean
  /** A topic that the application writes and consumes, and has not caught up with. An input may be waiting there. */
  readonly backlog: string | undefined
}

export function computeConsumerProgress(
  events: KafkaRunEvents,
  { inputs, history, missing }: RecordLedger,
  spec: RunSpecification,
): ConsumerProgress {
  const committed = new Map(events.commit.map(({ partition, to }) => [partition, to]))
  const fetches = groupBy(events.fetch, ({ partition }) => partition)
  const living = findRunningInstances(events).map(({ instance }) => instance)
  // The topics for which the application fetches or commits group offsets. They may include some that it writes itself.
  const inner = listUsed(events, "commits").filter((topic) => !isDeadLetter(spec, topic))
  const isCommitted = ({ place }: Pick<InputRecordEvent, "place">): boolean =>
    !place || place.offset < (committed.get(place.partition) ?? 0)
  // An application may write heartbeats to its own input for ever. One that was written after the last input was
  // committed cannot be a retry of an input, so it is no backlog.
  const lastInput = inputs.at(-1)?.place
  const doneAt = events.commit.find(
    ({ partition, to }) => partition === lastInput?.partition && to > lastInput.offset,
  )?.number
  const isLateHeartbeat = (one: MatchedOutput): boolean =>
    isOwnInput(spec, one) && doneAt !== undefined && one.output.number > doneAt
  // An application may read its own output only to restore its state, and never commit it.
  const missingIds = new Set(missing.map(({ input }) => input.id))
  const isFinalOutput = ({ output, ids }: MatchedOutput): boolean =>
    spec.expect !== "baseline" &&
    spec.output.includes(output.sink) &&
    ids.length > 0 &&
    !ids.some((id) => missingIds.has(id))
  const backlog = history.find(
    (one) =>
      inner.includes(one.output.sink) && !isCommitted(one.output) && !isLateHeartbeat(one) && !isFinalOutput(one),
  )?.output.sink
  const starts = new Map<string, number>()
  for (const { instance, partition, from } of events.fetch)
    if (living.includes(instance)) starts.set(partition, Math.min(from, starts.get(partition) ?? from))
  /** Whether the running instances began to read after this input, as they do with `latest` and no committed offset. */
  const isSkipped = ({ place }: InputRecordEvent): boolean =>
    place !== undefined && place.offset < (starts.get(place.partition) ?? 0)
  // A micro-batch reader that finds nothing new after its restart does not fetch at all.
  const [probe] = events.probe
  const isIdleAfterProbe =
    probe !== undefined && starts.size === 0 && events.atWork.some(({ number }) => number > probe.number)
  // The inputs that compaction removed before they were committed. Below, an input is `offered` while its write or HTTP
  // request has no outcome yet.
  const cleaned = new Set(events.cleaned.map(({ id }) => id))
  const isConsumed = (input: InputRecordEvent): boolean =>
    input.outcome !== "offered" && (isCommitted(input) || isSkipped(input) || isIdleAfterProbe || cleaned.has(input.id))
  // In a join, an input waits for its partner in another topic.
  const mayWait = backlog !== undefined || (spec.input.length > 1 && !inputs.every(isConsumed))
  return {
    isCommitted,
    backlog,
    deliveries: ({ place }) =>
      place
        ? (fetches.get(place.partition) ?? []).filter(({ from, to }) => from <= place.offset && place.offset < to)
            .length
        : 1,
    isPassed: (input) => !mayWait && isConsumed(input),
    isConsumed,
  }
}
