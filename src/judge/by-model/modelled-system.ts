import type { Model } from "../../engine/index.ts"
import type { Observer } from "../follow/index.ts"
import type { JudgedSystem } from "../judged-system.ts"
import type { HistoryEvent, Line, Operation } from "../read/line.ts"

/**
 * The definition of a correct system: a model of what its clients can see, and how the lines of a history are steps of
 * that model. `E` is an event, `C` the settings of the judge, and `S` the state of the model.
 */
export interface ModelledSystem<E extends HistoryEvent, C, S extends object>
  extends Omit<JudgedSystem<E, C>, "checker"> {
  /** The parts that a line concerns. Each part is judged by itself, so a promise must not tie two of them together. */
  partsOf(line: Line<E>): readonly string[] | "all"
  model(config: C, part: string): Model<S>
  observer(config: C, part: string): Observer<S, Line<E>>
  /** A state in a few lines, as the witness of a history. */
  witness(state: S): readonly string[]
  /** An event for the end of the history, if only then can something be judged. */
  readonly end?: E
  /** What an impossible answer could have been in one of these states, as texts without repetition. */
  allowed(config: C, line: Line<E>, states: readonly S[]): readonly string[]
  /** An answer that says less about an operation, so that it allows more; `undefined` where the operation can be left out. */
  weaker(operation: Operation<E>): E | undefined
  /** The promises to clients. `without` gives the settings of a judge that does not expect the promise to be kept. */
  readonly promises: readonly { readonly name: string; readonly says: string; without(config: C): C }[]
}
