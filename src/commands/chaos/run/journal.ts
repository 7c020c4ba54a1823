import { Recorder } from "../core/recorder.ts"
import { type EventData, type EventKind, noEvents } from "../judge/events.ts"
import { type Ledger, ledgerOf } from "../judge/ledger.ts"
import type { Specification } from "../judge/specification.ts"
import { type Standing, standingOf } from "../judge/standing.ts"

const ofLedger: readonly EventKind[] = ["input", "output", "removal", "cleaned", "report", "work"]

/** The events of a run on Kafka, and what follows from them. */
export class Journal extends Recorder<EventData> {
  readonly #spec: Specification
  #ledger: Ledger | undefined
  #standing: Standing | undefined

  constructor(spec: Specification) {
    super(noEvents(), "Pass fewer --records")
    this.#spec = spec
  }

  get isOver(): boolean {
    return this.events.end.length > 0
  }

  get standing(): Standing {
    this.#ledger ??= ledgerOf(this.events, this.#spec)
    this.#standing ??= standingOf(this.events, this.#spec, this.#ledger)
    return this.#standing
  }

  override add<Kind extends EventKind>(kind: Kind, data: EventData[Kind]): number {
    this.#standing = undefined
    if (ofLedger.includes(kind)) this.#ledger = undefined
    return super.add(kind, data)
  }

  /** Records only the first use. */
  use(how: EventData["use"]["how"], name: string): void {
    if (!this.events.use.some((one) => one.how === how && one.name === name)) this.add("use", { how, name })
  }
}
