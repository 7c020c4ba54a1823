// Whether the runs of a passing replay have had the events of their file. A replay shows something only in those that have.
//
// A skipped event is exempt if the nodes behave differently than when the run was saved, as they do after a fix. Only
// the events of single nodes have an `id`, and only those can be exempt.

import { formatCount, formatList } from "../../support/text.ts"
import type { AdapterEvents, AdapterRun, FinishedAdapterRun } from "../result/finished-run.ts"

type AdapterEvent = AdapterEvents[number]

const keyOf = (event: AdapterEvent | undefined): unknown => (event && "id" in event ? event.id : event)

const recoveryHint =
  "A recovery needs all nodes, or a connected majority with and without each requested voter change. Only all nodes can finish a voter change."

function explainLack(event: AdapterEvent): string {
  if (!("id" in event)) return "is not in the adapter"
  const { op, queue, name, cut, finishes = [] } = event
  if (queue !== undefined) return `needs the queue ${queue}, which the adapter does not declare`
  if (name !== undefined) return `needs the custom step ${name}, which the adapter does not declare`
  const needs = [...finishes, ...(cut === undefined ? [] : ["either preVote or checkQuorum"])]
  return op === "recover" && needs.length > 0 ? `needs an adapter with ${formatList(needs)}` : "is not in the adapter"
}

export class ReplayTally {
  /** The runs that have skipped no event, or only exempt ones. */
  wholeRunCount = 0
  /** The numbers of the exempt events, from 1. */
  readonly skippedEvents = new Set<number>()
  readonly #events: AdapterEvents
  readonly #isLacking: (event: AdapterEvent) => boolean
  #runCount = 0
  #lastSkip = ""

  constructor({ events }: AdapterRun, isLacking: (event: AdapterEvent) => boolean) {
    this.#events = events
    this.#isLacking = isLacking
  }

  count({ run, exemptEvents = [] }: FinishedAdapterRun): void {
    this.#runCount += 1
    // A run without any of its events has checked nothing.
    const isExempt = (event: AdapterEvent): boolean =>
      run.events.length > 0 && "id" in event && exemptEvents.includes(event.id)
    const skipped = this.#events
      .filter((event) => !isExempt(event))
      .find((event, index) => keyOf(run.events[index]) !== keyOf(event))
    if (skipped === undefined) {
      this.wholeRunCount += 1
      for (const [at, event] of this.#events.entries()) if (isExempt(event)) this.skippedEvents.add(at + 1)
      return
    }
    const reason = this.#isLacking(skipped) ? explainLack(skipped) : "was not possible at its moment"
    const hint = skipped.op === "recover" && !this.#isLacking(skipped) ? ` ${recoveryHint}` : ""
    this.#lastSkip = `Event ${this.#events.indexOf(skipped) + 1} (${skipped.op}) ${reason}.${hint}`
  }

  listNotes(): readonly string[] {
    const names = [...this.skippedEvents].map((number) => `${number} (${this.#events[number - 1]?.op})`)
    const exempt = `Skipped: event${names.length > 1 ? "s" : ""} ${formatList(names)}. With this adapter, the nodes have other roles or messages at that moment, as is usual after a fix.`
    const partial = `${this.wholeRunCount} of ${formatCount(this.#runCount, "run")} had all events. ${this.#lastSkip}`
    return [...(names.length > 0 ? [exempt] : []), ...(this.wholeRunCount < this.#runCount ? [partial] : [])]
  }
}
