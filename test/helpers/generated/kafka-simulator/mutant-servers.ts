import { logOf } from "./cluster.ts"
import {
  commitsOf,
  committedReads,
  durableIn,
  isFetchedPast,
  isUncommittedAt,
  offsetCommitsFor,
  operationsOf,
  passes,
  type Sent,
  sentIn,
  shows,
  somePair,
  visibleIn,
} from "./evidence.ts"
import { endOf } from "./log.ts"
import type { Fault } from "./names.ts"
import { isOk, type Operation, type Read } from "./recorder.ts"
import type { Run } from "./simulate.ts"

/** The property that a wrong server violates, and whether the clients of a run have seen proof of that. */
type Wrong = readonly [property: string, isVisible: (run: Run) => boolean]

export const mutantServers: Readonly<Record<Fault, Wrong>> = {
  "shows aborted records": ["only-committed-is-visible", readsUncommitted],
  "reads beyond the last stable offset": ["only-committed-is-visible", readsUncommitted],
  "aborts in one partition": ["one-outcome", isTorn],
  "aborts after it acknowledged the commit": ["acknowledged-records-survive", losesRecord],
  "loses a record between markers": ["acknowledged-records-survive", losesRecord],
  "forgets a marker": ["transactions-end", hangs],
  "does not fence": ["successors-fence", commitsAfterSuccessor],
  "writes a batch twice": ["records-appear-once", hasTwoOffsets],
  "ignores sequences": ["sequences-are-in-order", reordersSequences],
  "polls a record again": ["polls-go-forward", pollsAgain],
  "polls past a record": ["polls-skip-nothing", pollsPast],
  "resets to the end": ["polls-skip-nothing", beginsLate],
  "applies aborted offsets": ["committed-offsets-were-sent", showsUnsentOffset],
  "shows pending offsets": ["committed-offsets-were-sent", showsUnsentOffset],
  "invents an offset": ["committed-offsets-were-sent", showsUnsentOffset],
  "forgets an offset": ["acknowledged-offsets-survive", losesOffset],
  "assigns a partition twice": ["one-owner-per-generation", hasTwoOwners],
  "takes offsets of removed members": ["processed-once", processesTwice],
  "starts members at old offsets": ["processed-once", processesTwice],
  "starts members too far on": ["processed-once", skipsInput],
}

function readsUncommitted(run: Run): boolean {
  const reads = committedReads(run)
  return visibleIn(run).some((sent) =>
    reads.some((read) => shows(read, sent) && isUncommittedAt(run, sent.operation, read.operation.answered)),
  )
}

function isTorn(run: Run): boolean {
  const visible = new Set(visibleIn(run).flatMap(({ operation }) => operation.transaction ?? []))
  return sentIn(run).some(
    (sent) => sent.operation.transaction && visible.has(sent.operation.transaction) && isFetchedPast(run, sent),
  )
}

function losesRecord(run: Run): boolean {
  return durableIn(run).some((sent) => isFetchedPast(run, sent))
}

function hangs(run: Run): boolean {
  return durableIn(run).some(({ partition, offset = -1 }) => offset >= endOf(logOf(run, partition), "read_committed"))
}

function commitsAfterSuccessor(run: Run): boolean {
  const inits = operationsOf(run, "init-producer").filter(isOk)
  return durableIn(run).some(({ operation: { process, sent, transaction } }) => {
    const own = inits.findLast((one) => one.process === process && one.answered < sent)
    const commit = commitsOf(run, transaction)[0]
    if (own === undefined || commit === undefined) return false
    const others = inits.filter(({ request }) => request.transactionalId === own.request.transactionalId)
    return others.some((one) => one.sent > own.answered && one.answered < commit.sent)
  })
}

function hasTwoOffsets({ recorder }: Run): boolean {
  return recorder.reads.some(({ records }) => new Set(records.map(([, value]) => value)).size < records.length)
}

function reordersSequences(run: Run): boolean {
  return somePair(durableIn(run), (one, other) => {
    const first = one.operation.request
    const second = other.operation.request
    const isSame = one.partition === other.partition && first.producer?.id === second.producer?.id
    const isEarlier =
      first.producer?.epoch === second.producer?.epoch && Number(first.sequence) < Number(second.sequence)
    return isSame && isEarlier && Number(one.offset) > Number(other.offset)
  })
}

const pollsIn = ({ recorder }: Run): readonly Read[] =>
  recorder.reads.filter(({ operation }) => operation.request.f === "poll")

function pollsAgain(run: Run): boolean {
  return pollsIn(run).some(({ from, records }) => typeof from === "number" && records.some(([offset]) => offset < from))
}

function pollsPast(run: Run): boolean {
  return durableIn(run).some((sent) => pollsIn(run).some((read) => passes(read, sent)))
}

/** A first poll passes over a record, and no group can have been beyond it. */
function beginsLate(run: Run): boolean {
  const firstPolls = pollsIn(run).filter(({ from }) => from === "start" && run.reset === "earliest")
  return firstPolls.some((read) => {
    const earlier = run.recorder.operations.filter(({ sent }) => sent < read.operation.answered)
    return durableIn(run).some(
      (sent) => passes({ ...read, from: 0 }, sent) && !earlier.some((one) => mayMoveGroupBeyond(one, sent)),
    )
  })
}

/** After a seek to the end, or a poll without a response, a consumer may commit any position by itself. */
function mayMoveGroupBeyond({ request, answer }: Operation, { partition, offset = -1 }: Sent): boolean {
  if (request.f === "poll") return answer !== undefined && answer.polled === undefined
  const moves = ["seek", "commit-offsets", "send-offsets"].includes(request.f) && request.partition === partition
  return moves && (request.at === "latest" || Number(request.offset) > offset)
}

const sendersOf = (run: Run, asked: Operation): readonly Operation[] =>
  offsetCommitsFor(run, asked).filter(({ request }) => request.offset === asked.answer?.offset)

function showsUnsentOffset(run: Run): boolean {
  return operationsOf(run, "committed")
    .filter(({ answer }) => (answer?.offset ?? -1) !== -1)
    .some((asked) =>
      sendersOf(run, asked).every((one) => one.sent > asked.answered || isUncommittedAt(run, one, asked.answered)),
    )
}

function losesOffset(run: Run): boolean {
  const isAcknowledged = (one: Operation): boolean => one.request.f === "commit-offsets" && isOk(one)
  return finalOffsets(run).some((asked) =>
    offsetCommitsFor(run, asked)
      .filter(isAcknowledged)
      .some((later) => sendersOf(run, asked).every((one) => isAcknowledged(one) && one.answered < later.sent)),
  )
}

const finalOffsets = (run: Run): readonly Operation[] =>
  operationsOf(run, "committed").filter(({ request }) => request.final)

function hasTwoOwners({ recorder }: Run): boolean {
  const claims = recorder.lines
    .filter(({ f }) => f === "assigned")
    .flatMap(({ process, instance = process, group, generation, partitions }) =>
      (partitions as string[]).map((partition) => ({ instance, what: `${group} ${generation} ${partition}` })),
    )
  return somePair(claims, (one, other) => one.what === other.what && one.instance !== other.instance)
}

const outputsIn = (run: Run): readonly { value: string; partition: string; offset: number }[] =>
  visibleIn(run).flatMap(({ value, operation: { request } }) => (request.input ? [{ value, ...request.input }] : []))

function processesTwice(run: Run): boolean {
  return somePair(
    outputsIn(run),
    (one, other) => one.value !== other.value && one.partition === other.partition && one.offset === other.offset,
  )
}

/** An input between one that was processed and the group's final offset has no output. */
function skipsInput(run: Run): boolean {
  return finalOffsets(run)
    .filter(({ request }) => request.group === "app")
    .some(({ request, answer }) => {
      const done = outputsIn(run).flatMap(({ partition, offset }) => (partition === request.partition ? [offset] : []))
      const isDue = (offset: number): boolean => offset > Math.min(...done) && offset < Number(answer?.offset)
      return durableIn(run).some(
        ({ partition, offset = -1 }) => partition === request.partition && isDue(offset) && !done.includes(offset),
      )
    })
}
