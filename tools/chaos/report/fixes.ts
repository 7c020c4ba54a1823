import { isTopic, type KafkaRunEvent, listUsed, sinks } from "../judge/events.ts"
import { isCheckedSink } from "../judge/specification.ts"
import type { FaultKind } from "../types.ts"
import { coversInput, endedAbruptly, findFaultOnRecord, listErrors, type RecordTrace } from "./trace.ts"

/*
 * Chooses "the usual fix" of a report, by matching the events around the affected record against known bugs. It never
 * affects the verdict.
 */

/**
 * A bug in an application. `conformance/chaos/advice.release.test.ts` has a program with each, and checks that its fix
 * works.
 */
interface FailureCause {
  /**
   * `trace` has the events about the record that shows the violation. `taken` is the last event by which an instance
   * got it, `exit` the end of that instance, and `commit` the first commit beyond it. `partner` is its partner in a
   * join, or the record that overtook it. `isSkipped`: a consumer skipped it by starting at the latest offset.
   */
  fits(trace: RecordTrace): boolean
  readonly fix: string
}

const dependencyFailures: readonly FaultKind[] = ["dependency-down", "dependency-drop", "dependency-lose-response"]
/** After these, a partition's new leader can lack the last writes to the old one. */
const leaderLosses: readonly FaultKind[] = ["crash-broker", "broker-down", "lose-disk", "isolate-broker"]
/** These can make a producer give up without any response from a broker. */
const sendTimeouts: readonly FaultKind[] = [
  "outage",
  "lose-request",
  "delay-request",
  "hold-followers",
  ...leaderLosses,
]
/** How a consumer learns that it must give up its partitions. */
const rebalanceErrors = /REBALANCE_IN_PROGRESS|UNKNOWN_MEMBER_ID|ILLEGAL_GENERATION|_MEMBER_EPOCH/
/** A second attempt at a record is normal after a failure or a rebalance. */
const attemptsMax = 2

const listProducers = ({ run }: RecordTrace): readonly KafkaRunEvent<"producer">[] =>
  run.events.producer.filter(({ topic }) => isCheckedSink(run.spec, topic))

const commitsNothing = ({ run: { events, spec } }: RecordTrace): boolean =>
  spec.input.length > 0 && (events.probe.length > 0 || listUsed(events, "commits").length === 0)

const hasFailedSend = (trace: RecordTrace): boolean =>
  listErrors(trace, "Produce").length > 0 ||
  (listProducers(trace).length > 0 && findFaultOnRecord(trace, sendTimeouts) !== undefined)

/** The number of the event that made the record's handler fail. */
function findHandlerFailure(trace: RecordTrace): number | undefined {
  const work = trace.run.events.work.find(({ id, fault }) => fault === "fail" && id === (trace.id ?? id))
  return (work ?? findFaultOnRecord(trace, dependencyFailures))?.number
}

/**
 * Whether the application itself dropped the record. Otherwise Kafka may have stored its output, and has lost or
 * aborted it.
 */
function isUnwritten(trace: RecordTrace): boolean {
  const { isLoss, outputs, run } = trace
  const isRemoved = run.events.removal.some(({ sink, slot }) =>
    outputs.some((one) => one.sink === sink && one.slot === slot),
  )
  return isLoss && !isRemoved && findFaultOnRecord(trace, ["expire-transaction"]) === undefined
}

const isStall = ({ property, isLoss, run }: RecordTrace): boolean =>
  property === "catches-up" && !isLoss && run.events.end[0]?.ending !== "exited"

/** Whether the application keeps working on a record that this fault has hit, and never gets past it. */
function keepsRetrying({ run }: RecordTrace, kind: FaultKind): boolean {
  return run.inputs.some((input) => {
    const attempts = run.events.work.filter(({ id, fault }) => id === input.id && fault === kind)
    return attempts.length > attemptsMax && !run.isCommitted(input)
  })
}

/** Whether an instance started after a compaction, in an application that reads back what it writes. */
function restoresCompactedLog({ run: { events } }: RecordTrace): boolean {
  const compaction = events.fault.find(({ fault }) => fault.kind === "compact")
  const hasChangelog = listUsed(events, "writes").some((topic) => listUsed(events, "reads").includes(topic))
  return hasChangelog && compaction !== undefined && events.start.some(({ number }) => number > compaction.number)
}

/** Whether neither side of a join has an output, and they were last fetched by different instances. */
function isJoinSplit({ run, partner, taken }: RecordTrace): boolean {
  const other = run.inputs.find(({ id }) => id === partner)
  if (other === undefined || taken === undefined || run.sinksOf.has(other.id)) return false
  const fetch = run.events.fetch.findLast((one) => coversInput(one, other))
  return fetch !== undefined && fetch.instance !== taken.instance
}

function hasWrongState(trace: RecordTrace): boolean {
  const { events, inputs, deliveries } = trace.run
  if (trace.isLoss) return isJoinSplit(trace)
  const readers = new Set(events.fetch.map(({ instance }) => instance))
  return trace.property === "same-as-baseline" && (readers.size > 1 || inputs.some((one) => deliveries(one) > 1))
}

function isHalfWritten({ run, outputs }: RecordTrace): boolean {
  const hasBoth = run.spec.results !== undefined && run.spec.output.length > 0
  return hasBoth && outputs.some(({ sink }) => sink === sinks.results || run.spec.output.includes(sink))
}

function swallowsError(trace: RecordTrace): boolean {
  const failure = findHandlerFailure(trace)
  return failure !== undefined && failure < (trace.commit?.number ?? Number.POSITIVE_INFINITY)
}

/**
 * Whether the instance that had the record lost a transaction, and then committed past the record without fetching it
 * again.
 */
function continuesAfterAbort({ run: { events }, taken, commit, outputs }: RecordTrace): boolean {
  if (taken === undefined || commit?.instance !== taken.instance || outputs.some(({ sink }) => isTopic(sink)))
    return false
  const aborts = [
    ...events.abort.filter(({ instance }) => instance === taken.instance),
    ...events.fault.filter(({ fault }) => fault.kind === "expire-transaction"),
  ]
  const commitsInTransactions = listUsed(events, "trigger").includes("TxnOffsetCommit")
  return commitsInTransactions && aborts.some(({ number }) => taken.number < number && number < commit.number)
}

/** Whether an error has ended the application's processing loop, while its process kept running. */
function hasDeadLoop(trace: RecordTrace): boolean {
  // Any other error after a rejected write means that the client library is still at work, and has told nobody.
  const [rejection, retry] = listErrors(trace, "Produce")
  const isRejected = rejection?.error === "MESSAGE_TOO_LARGE" && retry === undefined
  return trace.exit === undefined && (isRejected || findHandlerFailure(trace) !== undefined)
}

/** Whether an instance fetched the record after a rebalance, and then met no obstacle. */
function ignoresAfterRebalance(trace: RecordTrace): boolean {
  const { run, taken, exit } = trace
  if (taken === undefined || exit || hasFailedSend(trace)) return false
  return run.events.error.some(
    ({ instance, error, number }) =>
      instance === taken.instance && number < taken.number && rebalanceErrors.test(error),
  )
}

/**
 * Whether the record's own offset was committed, and each commit in its partition named a record that was done already.
 */
function commitsOwnOffset({ run: { events, inputs, history }, input }: RecordTrace): boolean {
  const commits = events.commit.filter(({ partition }) => partition === input?.place?.partition)
  function isOneShort({ partition, to, number }: KafkaRunEvent<"commit">): boolean {
    const named = inputs.find(({ place }) => place?.partition === partition && place.offset === to)
    return history.some(({ ids, output }) => named && ids.includes(named.id) && output.number < number)
  }
  return commits.some(({ to }) => to === input?.place?.offset) && commits.every(isOneShort)
}

/** The sink that has the record twice. */
function findDuplicateSink({ property, outputs, run }: RecordTrace): string | undefined {
  const all = outputs.map(({ sink }) => sink).filter((sink) => isCheckedSink(run.spec, sink))
  return property === "exactly-once" ? all.find((sink, index) => all.indexOf(sink) < index) : undefined
}

function isDuplicatedInTopic(trace: RecordTrace): boolean {
  const sink = findDuplicateSink(trace)
  return sink !== undefined && isTopic(sink)
}

const checkSends =
  "Wait for each send and check its result, because a flush also returns after a failure. If a send fails, retry it, or exit with an error code."

/** The first cause that fits is reported. */
export const failureCauses = {
  "unreplicated-write": {
    fits: (trace) =>
      trace.isLoss &&
      !trace.isSkipped &&
      listProducers(trace).some(({ acks }) => acks !== -1) &&
      findFaultOnRecord(trace, leaderLosses) !== undefined,
    fix: `The producer does not wait for replication, so a write can be lost with its broker. Set acks=all. ${checkSends}`,
  },
  "position-ahead": {
    fits: (trace) =>
      isUnwritten(trace) &&
      commitsNothing(trace) &&
      trace.taken !== undefined &&
      (trace.run.events.probe.length > 0 || (trace.exit !== undefined && !trace.isSkipped)),
    fix: `The consumer commits no offsets, and its own position moved past an unfinished record. ${checkSends} Save the position only after a record has succeeded. Start from the saved position, or from the beginning if there is none.`,
  },
  "no-position": {
    fits: (trace) => trace.isSkipped && commitsNothing(trace),
    fix: `The consumer commits no offsets, and starts at the end of its partitions. Use a consumer group with auto.offset.reset=earliest. ${checkSends} Commit only after success. If a framework keeps the offsets, as Spark does in its checkpoint folder, let them survive a restart, and start from the earliest offset if there are none.`,
  },
  "reset-to-latest": {
    fits: ({ isSkipped }) => isSkipped,
    fix: "Set auto.offset.reset=earliest (fromBeginning in kafkajs). With latest, a consumer that finds no committed offset skips the records that are already there.",
  },
  "no-rewind": {
    fits: (trace) => trace.isLoss && continuesAfterAbort(trace),
    fix: "A transaction was aborted, and the consumer went on with later records. An abort does not rewind the consumer, so seek back to the committed offsets, or exit with an error code.",
  },
  "dual-write": {
    fits: (trace) => isUnwritten(trace) && isHalfWritten(trace),
    fix: "A write to a database and a write to Kafka are not atomic. Store the event in an outbox table in the same transaction. Or commit only after both writes have succeeded, and repeat both when a record is delivered again.",
  },
  "early-response": {
    fits: (trace) => isUnwritten(trace) && trace.input?.outcome === "accepted" && trace.input.place === undefined,
    fix: "Respond only after the record is stored, or Kafka has acknowledged it with acks=all. Respond with an error if that fails.",
  },
  "early-acknowledgement": {
    fits: (trace) =>
      trace.property === "nothing-lost" &&
      isUnwritten(trace) &&
      (trace.exit !== undefined || listErrors(trace, "Produce").some(({ error }) => error === "MESSAGE_TOO_LARGE")),
    fix: "Treat a record as acknowledged only after the producer has reported success for it. A send or a flush can return without that.",
  },
  "compacted-changes": {
    fits: (trace) => hasWrongState(trace) && restoresCompactedLog(trace),
    fix: "Compaction keeps only the last record of each key. Write a key's whole state to a changelog, or give each change its own key.",
  },
  "unsafe-state": {
    fits: hasWrongState,
    fix: "Keep state in a store that survives a restart, and save it before you commit. Make updates idempotent or transactional, because records can be delivered again. If a number may be too high after duplicates, pass --allow-overcount.",
  },
  "swallowed-error": {
    fits: (trace) => isUnwritten(trace) && swallowsError(trace),
    fix: "Processing failed, and the consumer moved past the record. Kafka does not redeliver it, so do not just log the error. Retry the record until it succeeds, or write it to a dead-letter topic, before any later commit.",
  },
  "early-commit": {
    fits: (trace) =>
      isUnwritten(trace) &&
      trace.commit !== undefined &&
      (endedAbruptly(trace) || findHandlerFailure(trace) !== undefined),
    fix: `The offset was committed before the record was done. ${checkSends} Commit an offset only when all records before it have succeeded. Automatic commits and parallel work can run ahead of that.`,
  },
  "unchecked-send": {
    fits: (trace) => isUnwritten(trace) && trace.commit !== undefined && hasFailedSend(trace),
    fix: `${checkSends} Commit the offset, or return from the handler, only after success.`,
  },
  "unfinished-shutdown": {
    fits: (trace) => isUnwritten(trace) && trace.commit !== undefined && trace.exit !== undefined,
    fix: `The process shut down with a record that was committed, but not done. ${checkSends} Commit only after success, also during a shutdown.`,
  },
  "silent-exit": {
    fits: ({ property, run: { events } }) =>
      property === "catches-up" && events.end[0]?.ending === "exited" && events.exit.at(-1)?.error === undefined,
    fix: "Exit with an error code after a fatal error, so that the process is restarted. If your supervisor restarts it in any case, as Kubernetes does, pass --restart always.",
  },
  "endless-retry": {
    fits: (trace) => isStall(trace) && keepsRetrying(trace, "poison"),
    fix: "Limit the attempts for a record. Then write it to a dead-letter topic, and commit its offset.",
  },
  "short-poll-interval": {
    fits: (trace) => isStall(trace) && keepsRetrying(trace, "slow"),
    fix: "Make max.poll.interval.ms, or sessionTimeout in kafkajs, longer than the slowest batch.",
  },
  "counted-restore": {
    fits: (trace) => isStall(trace) && restoresCompactedLog(trace),
    fix: "A compacted log has gaps. To see whether a restore is complete, compare the consumer's position with the end offset instead of counting records.",
  },
  "dead-loop": {
    fits: (trace) => isStall(trace) && hasDeadLoop(trace),
    fix: "After an error, the process kept running but stopped processing. Retry the record, on a new connection if needed, or exit with an error code.",
  },
  "stale-assignment": {
    fits: (trace) => isStall(trace) && ignoresAfterRebalance(trace),
    fix: "After a rebalance, the consumer fetched the record but did not process it. A partition can be revoked and assigned again, so reset what you keep about it at each assignment.",
  },
  "own-offset": {
    fits: (trace) => ["clean-rebalance", "commits-catch-up"].includes(trace.property) && commitsOwnOffset(trace),
    fix: "Commit the offset of the next record to read: the record's own offset plus 1.",
  },
  "no-final-commit": {
    fits: ({ property, fetches, run }) =>
      property === "clean-rebalance" &&
      fetches.length > 1 &&
      !run.events.error.some(({ api, instance }) => api === "OffsetCommit" && instance === fetches[0]?.instance),
    fix: "Before a partition is revoked, and before the consumer closes, finish the records in progress and commit synchronously.",
  },
  "concurrent-keys": {
    fits: ({ property, partner }) => property === "order" && partner !== undefined,
    fix: "Finish a record, with its retries and its send, before you begin the next one with the same key. Set enable.idempotence=true, so that the producer's own retries keep the order.",
  },
  "repeated-insert": {
    fits: (trace) => findDuplicateSink(trace) === sinks.results,
    fix: "Make the write idempotent, for example with a unique key on the record's id, and ignore a record that is stored already.",
  },
  "no-transaction": {
    fits: (trace) =>
      isDuplicatedInTopic(trace) &&
      trace.fetches.length > 1 &&
      !listUsed(trace.run.events, "trigger").includes("TxnOffsetCommit"),
    fix: "The input was delivered again after its output was written. Write the outputs and the offsets in one transaction. After an abort, seek back or exit with an error code.",
  },
  "no-idempotence": {
    fits: (trace) =>
      isDuplicatedInTopic(trace) &&
      trace.fetches.length <= 1 &&
      listProducers(trace).some(({ isIdempotent }) => !isIdempotent),
    fix: "The record was written twice by a producer without idempotence. Set enable.idempotence=true, and leave retries to the producer.",
  },
} satisfies Record<string, FailureCause>

export type FailureCauseName = keyof typeof failureCauses

/**
 * Whether the consumer may start at the latest offset. The fixes for a loss rely on redelivery, and such a consumer
 * gets none before its first commit.
 */
function mayResetToLatest(trace: RecordTrace): boolean {
  const { latest, fetch } = trace.run.events
  const [first] = fetch
  if (!trace.isLoss || trace.isSkipped || commitsNothing(trace) || first === undefined) return false
  return latest.some(({ partition, number }) => partition === first.partition && number < first.number)
}

/** The usual fix, if the events show a known cause. */
export function suggestFix(trace: RecordTrace): string | undefined {
  const fix = Object.values(failureCauses).find(({ fits }) => fits(trace))?.fix
  if (fix === undefined || !mayResetToLatest(trace)) return fix
  return `${fix} Also make sure that auto.offset.reset is earliest, or a restart before the first commit skips records.`
}
