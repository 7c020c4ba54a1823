import { EventRecorder } from "../core/recorder.ts"
import { type KafkaEventData, type KafkaEventKind, noEvents } from "../judge/events.ts"
import { buildLedger, type RecordLedger } from "../judge/ledger.ts"
import { computeRunState, type KafkaRunState } from "../judge/run-state.ts"
import type { RunSpecification } from "../judge/specification.ts"

/** The ledger depends only on these events, so it is built again only after one of them. */
const ledgerEventKinds: readonly KafkaEventKind[] = ["input", "output", "removal", "cleaned", "report", "work"]

/** The events of a run on Kafka, and what follows from them. */
export class KafkaRunJournal extends EventRecorder<KafkaEventData> {
  readonly #spec: RunSpecification
  #ledger: RecordLedger | undefined
  #runState: KafkaRunState | undefined

  constructor(spec: RunSpecification) {
    super(noEvents(), "Pass fewer --records")
    this.#spec = spec
  }

  get isOver(): boolean {
    return this.events.end.length > 0
  }

  get runState(): KafkaRunState {
    this.#ledger ??= buildLedger(this.events, this.#spec)
    this.#runState ??= computeRunState(this.events, this.#spec, this.#ledger)
    return this.#runState
  }

  override add<Kind extends KafkaEventKind>(kind: Kind, data: KafkaEventData[Kind]): number {
    this.#runState = undefined
    if (ledgerEventKinds.includes(kind)) this.#ledger = undefined
    return super.add(kind, data)
  }

  /** Records only the first use. */
  use(how: KafkaEventData["use"]["how"], name: string): void {
    if (!this.events.use.some((one) => one.how === how && one.name === name)) this.add("use", { how, name })
  }
}
