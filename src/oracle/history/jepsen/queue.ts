// Translates the operations of Jepsen's Kafka workload to our events. Jepsen records a whole transaction as one
// operation, such as `[[:send 1 "a"] [:poll]]`. That becomes a begin, a produce, a poll and a commit. All their
// requests stand at the invocation and all responses at the completion, because nothing more is known about their
// times.

import { isRecord } from "../../../support/collections.ts"
import { type JepsenOperation, type MicroOperation, microOperationsOf } from "./operation.ts"
import { type ImportedEventFields, type JepsenWorkload, partitionOf, translateOutcome } from "./workload.ts"

/** Jepsen does not require offsets without gaps. Its consumers begin at the start, and must not see aborted records. */
const config = { gaps: true, isolation: "read_committed", reset: "earliest" }

export const isOnQueue = ([name]: MicroOperation): boolean => name === "send" || name === "poll"
const isPoll = ([name]: MicroOperation): boolean => name === "poll"
const isTransaction = (parts: readonly MicroOperation[]): boolean => parts.length > 1 && !parts.every(isPoll)
const partitionsIn = (keys: unknown): readonly string[] => (Array.isArray(keys) ? keys.map(partitionOf) : [])

/** `jepsen.tests.kafka`: clients send to partitions and poll them, in transactions or not. */
export function newQueueWorkload(): JepsenWorkload {
  /**
   * The processes that have sought the start of their partitions. Jepsen's clients do that only for their last polls, so
   * those are final reads.
   */
  const finishing = new Set<string>()
  /** The processes that have subscribed, and those that have got records without having subscribed. */
  const inGroups = new Set<string>()
  const alone = new Set<string>()
  /** The processes that have called `assign`. Their `subscribe` always counts as joining a group. */
  const assigning = new Set<string>()

  function invoked(operation: JepsenOperation): readonly ImportedEventFields[] | undefined {
    const { process, f, value } = operation
    if (f === "debug-topic-partitions") return [{ type: "invoke", f }]
    if (f === "assign") assigning.add(process)
    // A consumer that gets records before any subscribe or assign is in no group, and Jepsen expects it to keep its
    // positions. So its `subscribe` becomes an `assign` below.
    if (f === "subscribe" && (assigning.has(process) || !alone.has(process))) {
      inGroups.add(process)
      return [{ type: "invoke", f }]
    }
    if (f === "assign" || f === "subscribe" || f === "crash")
      return [{ type: "invoke", f: "assign", partitions: f === "crash" ? [] : partitionsIn(value) }]
    const parts = microOperationsOf(operation)
    if (parts.length === 0 || !parts.every(isOnQueue)) return undefined
    const requests: ImportedEventFields[] = parts.flatMap(([name, key, sent], op) =>
      name === "send" ? [{ type: "invoke", op, f: "produce", partition: partitionOf(key), value: sent }] : [],
    )
    // `beforeCommit` says that the poll had its response before the commit was sent, which the order of the events cannot
    // show.
    if (parts.some(isPoll))
      requests.push({ type: "invoke", op: "poll", f: "poll", beforeCommit: true, final: finishing.has(process) })
    // The commit may have been sent at any time after the invocation.
    return isTransaction(parts)
      ? [{ type: "ok", f: "begin" }, ...requests, { type: "invoke", op: "commit", f: "commit" }]
      : requests
  }

  /** The responses to the requests that `invoked` made. `op` ties each to its request. */
  function completed(operation: JepsenOperation, invocation: JepsenOperation): readonly ImportedEventFields[] {
    const { process, type } = operation
    if (/^(assign|subscribe|crash|debug-topic-partitions)$/.test(invocation.f)) {
      const isSeek =
        invocation.f === "assign" &&
        (operation.fields["seek-to-beginning?"] ?? invocation.fields["seek-to-beginning?"]) === true
      if (type !== "fail") finishing.delete(process)
      if (isSeek && type === "ok") finishing.add(process)
      const seeks = isSeek ? partitionsIn(invocation.value) : []
      return [{ type }, ...seeks.map((partition) => ({ type, f: "seek", partition, at: "earliest" }))]
    }
    const parts = microOperationsOf(invocation)
    const done = microOperationsOf(operation)
    const responses = parts.flatMap(([name], op) =>
      name === "send" ? [{ op, ...translateSendResponse(operation, done[op], isTransaction(parts)) }] : [],
    )
    const polls = done.filter(isPoll).map(polledBy)
    if (!inGroups.has(process) && polls.some((one) => one.length > 0)) alone.add(process)
    return [
      ...responses,
      ...(parts.some(isPoll) ? translatePollResponses(operation, polls) : []),
      ...(isTransaction(parts) ? [{ op: "commit", ...translateOutcome(operation) }] : []),
      ...(isTransaction(parts) && type === "fail" ? [{ type: "ok", f: "abort" }] : []),
    ]
  }

  return { config, invoked, completed }
}

/** The offset is known where a send is completed as `[:send k [offset v]]`. Jepsen trusts it only if the operation took effect. */
function translateSendResponse(
  operation: JepsenOperation,
  done: MicroOperation | undefined,
  isInTransaction: boolean,
): ImportedEventFields {
  const [offset] = Array.isArray(done?.[2]) ? done[2] : []
  const given = typeof offset === "number" ? { offset } : undefined
  if (operation.type === "ok") return { type: "ok", ...given }
  // With `ifCommitted`, the acknowledgement counts only if the transaction turns out to be committed.
  if (operation.type === "info" && (isInTransaction || given)) return { type: "ok", ...given, ifCommitted: true }
  return isInTransaction ? { type: "info" } : translateOutcome(operation)
}

type Polled = readonly (readonly [partition: string, records: readonly unknown[]])[]

/** The records of `[:poll {k [[offset v] …]}]`. */
const polledBy = ([, byKey]: MicroOperation): Polled =>
  Object.entries(isRecord(byKey) ? byKey : {}).flatMap(([key, pairs]) => {
    const records = Array.isArray(pairs)
      ? pairs.filter((pair) => Array.isArray(pair) && typeof pair[0] === "number")
      : []
    return records.length === 0 ? [] : [[partitionOf(key), records] as const]
  })

/**
 * The polls of one operation count as one, except in the partitions that a rebalance has touched meanwhile. For those,
 * a `lost` event before and after each poll makes the checker forget the consumer's position, which the rebalance may
 * have moved.
 */
function translatePollResponses(operation: JepsenOperation, polls: readonly Polled[]): readonly ImportedEventFields[] {
  // Maelstrom saves its last polls without their records. A poll that brought nothing has an empty map.
  const isUnrecorded = microOperationsOf(operation).some((part) => isPoll(part) && !isRecord(part[1]))
  if (operation.type === "ok" && isUnrecorded) return [{ op: "poll", type: "ok" }]
  const log = operation.fields["rebalance-log"]
  const partitions = (Array.isArray(log) ? log : []).flatMap((event) =>
    isRecord(event) ? partitionsIn(event.keys) : [],
  )
  const moved = new Set(partitions)
  const polled = new Map<string, readonly unknown[]>()
  const apart: ImportedEventFields[] = []
  for (const [name, records] of polls.flat())
    if (moved.has(name))
      apart.push(
        { type: operation.type, f: "poll", polled: { [name]: records } },
        { type: "event", f: "lost", partitions: [name] },
      )
    else polled.set(name, polled.get(name)?.concat(records) ?? records)
  const response = { op: "poll", ...translateOutcome(operation), polled: Object.fromEntries(polled) }
  return moved.size === 0 ? [response] : [{ type: "event", f: "lost", partitions }, response, ...apart]
}
