import type { KafkaRunContext } from "../context/context.ts"
import { waitUntil } from "../core/wait.ts"
import { recordsMin } from "../judge/ending.ts"
import { burstMs, burstSize, burstSizeFor } from "./inputs.ts"
import type { KafkaTriggers } from "./triggers.ts"

/**
 * A fault that still waits for its trigger gets single inputs at this interval, so that some remain for later faults.
 */
const extraInputSeconds = 0.3
/**
 * The share of a fixed input that is spread over the faults. The rest comes after the last fault, and shows that the
 * application still works.
 */
const shareOfFaults = 0.85
/** During a long fault, bursts come less often, so that the run does not grow to thousands of records. */
const longFault = { afterSeconds: 5, pauseSeconds: 2 }

/** Times the inputs, so that records are under way during each fault. */
export class InputPacer {
  readonly #context: KafkaRunContext
  readonly #triggers: KafkaTriggers
  /** The index of the generated input with which the last round of bursts begins, after the faults have ended. */
  #faultsEndedAt: number | undefined

  constructor(context: KafkaRunContext, triggers: KafkaTriggers) {
    this.#context = context
    this.#triggers = triggers
  }

  /**
   * Waits until it is the turn of one of `total` inputs. Each fault that begins releases an equal share of them
   * (`shareBegun`). Single further ones follow while the next fault waits for a trigger that needs input
   * (`awaitsWork`).
   */
  async waitForTurn(index: number, total: number): Promise<void> {
    const { clock, journal } = this.#context
    if (index > 0 && index % burstSizeFor(total) === 0) await clock.sleep(burstMs)
    const since = journal.now
    await waitUntil(
      this.#context,
      () =>
        journal.events.faultsEnded.length > 0 ||
        journal.isOver ||
        index < Math.max(1, Math.floor(shareOfFaults * total * this.#triggers.shareBegun)) ||
        (index < total - 1 && this.#triggers.awaitsWork && journal.now > since + extraInputSeconds),
    )
  }

  /**
   * Waits for the turn of a generated input. False after the last, which is one burst for each topic after the faults.
   */
  async hasTurn(index: number): Promise<boolean> {
    const { clock, journal, setup } = this.#context
    const round = burstSize * setup.input.length
    if (this.#faultsEndedAt !== undefined && index === this.#faultsEndedAt + round) return false
    if (index === 0 || index % burstSize > 0) return true
    await clock.sleep(burstMs)
    const haveFaultsEnded = (): boolean => journal.events.faultsEnded.length > 0
    const lastFault = journal.events.fault.at(-1)
    if (lastFault && journal.now - lastFault.at > longFault.afterSeconds)
      await waitUntil(this.#context, haveFaultsEnded, longFault.pauseSeconds)
    // A slow application gets no more inputs while many wait.
    await waitUntil(
      this.#context,
      () => haveFaultsEnded() || journal.isOver || journal.runState.missing.length < recordsMin * setup.input.length,
    )
    // The last round begins once the faults have ended and the run has enough inputs: `recordsMin` for each topic, to
    // show that the application works, and in a control as many as the failed run had (`inputsMin`).
    if (
      haveFaultsEnded() &&
      index % round === 0 &&
      index >= Math.max(recordsMin * setup.input.length, (setup.inputsMin ?? 0) - round)
    )
      this.#faultsEndedAt ??= index
    return true
  }
}
