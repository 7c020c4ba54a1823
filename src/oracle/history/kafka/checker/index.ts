import type { Checker, Place, Surroundings } from "../../checker.ts"
import { ReadingStopped, unlessStopped } from "../../read/limits.ts"
import type { Line } from "../../read/line.ts"
import { fateOf, isKnownError } from "../answers.ts"
import type { KafkaEvent } from "../events.ts"
import type { KafkaSettings } from "../settings.ts"
import { findingsOf, newBlames } from "./blames.ts"
import { newConsumers } from "./consumers.ts"
import { lengthOf } from "./facts.ts"
import { newGroups } from "./groups.ts"
import { newLeaders } from "./leaders.ts"
import { newNotes } from "./notes.ts"
import { type Cluster, deletionIsAnswered, deletionsOf, type Partition, partitionOf } from "./partition.ts"
import { newProducers } from "./producers.ts"
import { fetched } from "./reads.ts"
import { checkAll } from "./rules/index.ts"
import { newTransactions } from "./transactions.ts"

/** The rules need a fraction of a second for so many lines, so they run also when time is up. */
const quickLines = 200_000

/** Operations whose success shows no progress: they are local to the client, or only undo writes. */
const showNothing = ["assign", "subscribe", "seek", "begin", "abort"]

/**
 * Checks a history of Kafka without a search, since offsets say where each record is. One pass gathers the facts, and the
 * rules then run over them. Each fact keeps the operation that showed it, so a violation comes with its explanation.
 */
export function newKafkaChecker(settings: KafkaSettings, around: Surroundings<KafkaEvent>): Checker<KafkaEvent> {
  const notes = newNotes()
  const cluster: Cluster = { settings, blames: newBlames(), notes, partitions: new Map(), deletions: new Map() }
  const producers = newProducers(cluster)
  const transactions = newTransactions(notes)
  const consumers = newConsumers(cluster)
  const groups = newGroups(cluster)
  let isUnreached = true
  let lines = 0
  const named = newLeaders(cluster)

  function requested(line: Line<KafkaEvent>): void {
    const { number, event } = line
    const { f } = event
    if (f === "produce") producers.sends(line, transactions.openFor(event))
    else if (f === "fetch" && event.final === true) notes.awaitFinal(event.partition as string)
    else if (f === "poll") consumers.polls(line, transactions.openFor(event))
    else if (f === "subscribe") consumers.subscribes(event)
    else if (f === "commit" || f === "abort") transactions.ends(line)
    else if (f === "commit-offsets") groups.commits(line, undefined)
    else if (f === "send-offsets") groups.commits(line, transactions.openFor(event))
    else if (f === "delete-topic") deletionsOf(cluster, event.topic as string).push([number])
    else if (f === "delete-records") {
      const partition = partitionOf(cluster, event.partition as string)
      partition.start = Math.max(partition.start, event.offset ?? partition.sent)
    }
  }

  function answered(line: Line<KafkaEvent>, request: KafkaEvent, by: Place): void {
    const { event } = line
    const { f } = request
    if (isUnreached && event.type === "ok") isUnreached = showNothing.includes(f) || event.ifCommitted === true
    if (event.type === "fail" && event.error !== undefined && !isKnownError(event.error))
      notes.unknownError(event.error)
    if (f === "produce") producers.isAnswered(line, by)
    else if (f === "poll") consumers.polled(request, event, by)
    else if (f === "assign") consumers.assigned(request, event)
    else if (f === "seek") consumers.sought(request, event, by)
    else if (f === "commit" || f === "abort") transactions.hasEnded(request, event, by)
    else if (f === "commit-offsets" || f === "send-offsets") groups.hasCommitted(event, by)
    else if (f === "delete-topic")
      deletionIsAnswered(cluster, request.topic as string, by, fateOf(line) === "not written")
    else if (event.type === "ok") succeeded(line, request, by)
  }

  function succeeded(line: Line<KafkaEvent>, request: KafkaEvent, by: Place): void {
    const { f, at } = request
    if (f === "epoch-end" || (f === "offsets" && at === "earliest")) notes.count("unjudgedAnswers")
    else if (f === "fetch" || f === "offsets") fetched(cluster, request, line, by)
    else if (f === "metadata") named(line.event, by)
    else if (f === "init-producer") transactions.initialised(request, by)
    else if (f === "begin") transactions.begun(request, by)
    else if (f === "committed") groups.isTold(request, line.event, by)
  }

  function checkTime(): void {
    if (lines > quickLines && around.shouldStop()) throw new ReadingStopped()
  }

  return {
    add(line) {
      const { request, event } = line
      lines += 1
      if (request !== undefined) answered(line, request.event, [request.number, line.number])
      else if (event.type === "invoke") requested(line)
      else {
        consumers.notified(line)
        if (event.f === "assigned") groups.gives(line)
      }
      return true
    },
    end(isWhole) {
      const isChecked = unlessStopped(() => {
        checkAll({ cluster, transactions, consumers, offsets: groups.all(), isWhole, checkTime })
        return true
      })
      const findings = findingsOf(cluster.blames, around)
      return {
        findings,
        parts: cluster.partitions.size,
        undecided: [],
        isUnreached,
        isStopped: isChecked !== true,
        leftOut: notes.leftOut().filter(({ isDoubt }) => isDoubt === true || findings.length === 0),
        witness: () => [...cluster.partitions.values()].map((one) => ({ part: one.name, lines: witnessOf(one) })),
      }
    },
  }
}

/** The log that explains the responses about a partition, one record a line. */
function witnessOf({ log, batches }: Partition): readonly string[] {
  const length = lengthOf(log)
  const lines = new Map([...log.entries.values()].map(({ offset, value }) => [offset, value]))
  for (const { claimed, values, entries } of batches)
    if (claimed !== undefined && claimed >= length && entries[0] === undefined)
      for (const [index, value] of values.entries()) lines.set(claimed + index, `${value}, may be lost`)
  return [...lines].sort(([a], [b]) => a - b).map(([offset, text]) => `${offset} ${text}`)
}
