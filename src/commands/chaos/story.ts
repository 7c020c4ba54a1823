import { groupedBy } from "../../support/collections.ts"
import type { Breach } from "./ledger.ts"
import type { Run } from "./run.ts"
import type { ApplicationFailure, ApplicationPromise, FaultKind } from "./types.ts"

/** Something that happened. With `id` or `range`, it belongs only to the story of those records. */
export interface StoryEvent {
  readonly says: string
  readonly id?: string
  /** The offsets from `from` to below `to`. */
  readonly range?: {
    readonly kind: "fetch" | "commit" | "latest"
    readonly partition: string
    readonly from: number
    readonly to: number
  }
  /** The request that got an error. */
  readonly refused?: string
}

const linesMax = 24

/** What a failure looks like. */
interface Signs {
  readonly promise: ApplicationPromise
  had(...kinds: FaultKind[]): boolean
  readonly startedAtLatest: boolean
  readonly hadRefusedCommit: boolean
  /** The record was processed, and then its own offset was committed. */
  readonly isOneShort: boolean
  /** The application has crashed, which acts like a kill. */
  readonly hasCrashed: boolean
  readonly hasInput: boolean
}

function cureOfLoss({ promise, had, startedAtLatest, hadRefusedCommit, hasCrashed }: Signs): string | undefined {
  if (had("unclean-election"))
    return "An unclean election loses records, whatever the application does. Keep unclean.leader.election.enable=false."
  if (startedAtLatest)
    return "Set auto.offset.reset=earliest. With latest, a consumer that finds no committed offset skips what has arrived meanwhile."
  if (had("fail") && !hasCrashed)
    return "A record that failed does not come again by itself. Retry it, seek back to it, or write it to a topic of failures, before any later commit."
  if ((had("kill") || hasCrashed) && promise === "at-least-once")
    return "Commit an offset only when all records before it are done, and their outputs are acknowledged. Automatic commits and parallel work can run ahead of that."
  if (had("stop", "second-instance"))
    return "Before the process ends, finish its work and flush the producer. Commit only after that."
  if (had("outage", "hold-followers", "crash-broker"))
    return "Use acks=all, and look at the result of each send. A flush also returns when the sends have failed."
  return hadRefusedCommit ? "Do not drop records when a commit is refused." : undefined
}

function cureOf(signs: Signs): string | undefined {
  const { promise, had, isOneShort, hadRefusedCommit, hasInput } = signs
  if (promise === "at-least-once" || promise === "nothing-lost") return cureOfLoss(signs)
  if (promise === "order")
    return "Finish a record before you begin the next one of its key, and use an idempotent producer."
  if (promise === "exactly-once")
    return hasInput
      ? "Write the outputs and the offsets in one transaction, and seek back after an abort."
      : "Use an idempotent producer."
  if (isOneShort) return "Commit the offset of the next record to read: the record's own offset plus 1."
  if (promise === "clean-rebalance")
    return "Commit what is done before a partition is revoked, and before the consumer closes."
  if (promise === "only-what-was-sent" || promise === "never-crashes") return undefined
  if (had("poison")) return "Limit the attempts for a record, and then write it to a topic of failures."
  if (had("slow") && !had("expire-member", "pause", "second-instance"))
    return "Make max.poll.interval.ms, or the session of kafkajs, longer than the slowest batch. Or poll fewer records."
  return hadRefusedCommit || had("second-instance")
    ? "In any rebalance, a commit can be refused, and a partition can leave and return. Forget what you kept for it, and poll again."
    : undefined
}

/** The faults, and what happened to the record that shows the failure. */
export function storyOf(
  { events, injector, setup, fleet }: Run,
  { promise, item, says }: Breach,
): Pick<ApplicationFailure, "story" | "cure"> {
  const { partition, offset = -1 } = item?.place ?? {}
  const isLoss = promise === "at-least-once"
  const own = events.filter(({ id, range, refused }) => {
    if (range)
      return (
        range.partition === partition &&
        range.from <= offset &&
        offset < range.to + Number(range.kind === "commit" && !isLoss)
      )
    return refused ? !isLoss || /Produce|Commit/.test(refused) : id === undefined || id === item?.id
  })
  const lines = [...groupedBy(own, (event) => event.says)]
    .map(([line, same]) => (same.length > 1 ? `${line} (${same.length} times)` : line))
    .slice(1)
  if (lines.length > linesMax)
    lines.splice(linesMax / 2, lines.length - linesMax, `… ${lines.length - linesMax} more events`)
  const done = own.findIndex(({ id }) => id !== undefined)
  const cure = cureOf({
    promise,
    had: (...kinds) => injector.fired.some(({ kind }) => kinds.includes(kind)),
    startedAtLatest: own.some(({ range }) => range?.kind === "latest"),
    hadRefusedCommit: own.some(({ refused }) => refused === "OffsetCommit"),
    isOneShort: done >= 0 && own.slice(done).some(({ range }) => range?.kind === "commit" && range.to === offset),
    hasCrashed: fleet.crashes.length > 0,
    hasInput: setup.input !== undefined,
  })
  return {
    story: [
      ...(partition ? [`${item?.id} is the input at offset ${offset} of ${partition}`] : []),
      ...lines.filter((line) => line !== says),
      says,
    ],
    ...(cure && { cure }),
  }
}
