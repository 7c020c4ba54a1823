import { type EventData, type EventKind, type Events, noEvents, type RunEvent } from "../judge/events.ts"
import { type Ledger, ledgerOf } from "../judge/ledger.ts"
import type { Specification } from "../judge/specification.ts"
import { type Standing, standingOf } from "../judge/standing.ts"

/** For each kind. An application that loops could cause events without end. */
const eventsMax = 200_000
const ofLedger: readonly EventKind[] = ["input", "output", "removal", "report", "work"]

/** The append-only record of one run. The parts of a run share no other state. */
export class Journal {
  readonly #events = noEvents()
  readonly #spec: Specification
  readonly #start = performance.now()
  readonly #listeners: [EventKind, (event: never) => void][] = []
  #count = 0
  #isSealed = false
  #ledger: Ledger | undefined
  #standing: Standing | undefined

  constructor(spec: Specification) {
    this.#spec = spec
  }

  get events(): Events {
    return this.#events
  }

  /** In seconds. */
  get now(): number {
    return (performance.now() - this.#start) / 1000
  }

  get isOver(): boolean {
    return this.#events.end.length > 0
  }

  get standing(): Standing {
    this.#ledger ??= ledgerOf(this.#events, this.#spec)
    this.#standing ??= standingOf(this.#events, this.#spec, this.#ledger)
    return this.#standing
  }

  /** What a function does while it is disposed of is no part of the run. */
  seal(): Standing {
    this.#isSealed = true
    return this.standing
  }

  /** Returns the number of the event. */
  add<Kind extends EventKind>(kind: Kind, data: EventData[Kind]): number {
    if (this.#isSealed) return this.#count
    const event: RunEvent<Kind> = { ...data, at: this.now, number: this.#count++ }
    if (this.#events[kind].length < eventsMax) this.#events[kind].push(event)
    else if (kind !== "error" && this.#events.mishap.length === 0)
      this.add("mishap", { says: `a run passed the limit of ${eventsMax} ${kind} events. Pass fewer --records` })
    this.#standing = undefined
    if (ofLedger.includes(kind)) this.#ledger = undefined
    for (const [wanted, listener] of this.#listeners) if (wanted === kind) listener(event as never)
    return event.number
  }

  /** Records only the first use. */
  use(how: EventData["use"]["how"], name: string): void {
    if (!this.#events.use.some((one) => one.how === how && one.name === name)) this.add("use", { how, name })
  }

  on<Kind extends EventKind>(kind: Kind, listener: (event: RunEvent<Kind>) => void): void {
    this.#listeners.push([kind, listener])
  }
}
