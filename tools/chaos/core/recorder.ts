import type { EventsByKind, LifecycleEventData, StampedEvent } from "./events.ts"

/** The limit for each event kind. An application that loops could cause events without end. */
const eventsMax = 200_000

type Lists<Data> = { [Kind in keyof Data]: StampedEvent<Data[Kind]>[] }

/** The journal: the append-only list of events of one run. The judge sees nothing else of a run. */
export class EventRecorder<Data extends LifecycleEventData> {
  readonly #events: Lists<Data>
  readonly #advice: string
  readonly #start = performance.now()
  readonly #listeners: [keyof Data, (event: never) => void][] = []
  #count = 0
  #isSealed = false

  /** `advice` tells the user how to cause fewer events. */
  constructor(empty: Lists<Data>, advice: string) {
    this.#events = empty
    this.#advice = advice
  }

  get events(): EventsByKind<Data> {
    return this.#events
  }

  /** In seconds. */
  get now(): number {
    return (performance.now() - this.#start) / 1000
  }

  /** Ignores all further events, such as those that an application causes while it is cleaned up after the verdict. */
  seal(): void {
    this.#isSealed = true
  }

  /** Returns the number of the event. */
  add<Kind extends keyof Data & string>(kind: Kind, data: Data[Kind]): number {
    if (this.#isSealed) return this.#count
    const event = { ...data, at: this.now, number: this.#count++ }
    // Events beyond the limit are dropped. That makes the run undecided, unless they are only error responses.
    if (this.#events[kind].length < eventsMax) this.#events[kind].push(event)
    else if (kind !== "error" && this.#events.harnessError.length === 0)
      this.add("harnessError", { message: `a run passed the limit of ${eventsMax} ${kind} events. ${this.#advice}` })
    for (const [wanted, listener] of this.#listeners) if (wanted === kind) listener(event as never)
    return event.number
  }

  on<Kind extends keyof Data>(kind: Kind, listener: (event: StampedEvent<Data[Kind]>) => void): void {
    this.#listeners.push([kind, listener])
  }
}
