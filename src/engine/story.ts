import type { Step } from "./step.ts"
import type { Where } from "./where.ts"

/** What a reader follows in a state, most important first: the names of columns, each with a few characters. */
export type Summary = Readonly<Record<string, string>>

/** A message that arrived, or a link between two processes that was cut or works again. Pictures draw an arrow for it. */
export interface Arrow {
  /** The processes at its ends, named as in `who` and in the summary: `broker 1`. */
  readonly from: string
  readonly to: string
  /** The message in a few words: `fetch`. */
  readonly says: string
  /** Set where the arrow is no message, but the link itself. */
  readonly link?: "cut" | "healed"
}

/** Something that a step did. Neighbouring steps that did the same share one line. */
export interface Happening {
  /** The subject, such as `broker 3`. */
  readonly who: string
  /** A verb in the third person, and the rest: `copies r1`. */
  readonly does: string
  /** Printed only if there is nothing else to say about the step that breaks a promise. */
  readonly isMinor?: true
  readonly arrow?: Arrow
}

/** A part of a step, with the state after it. */
export interface FinerStep<S> extends Step {
  readonly after: S
}

/** How to tell a trace of a model to a reader. Without it every step is shown with what it changed. */
export interface Story<S> {
  /** `where` says what breaks the promise, so that of many partitions only that one is shown. */
  summary(state: S, where: Where): Summary
  /** A step of which nothing is said shares a line with the next one of which something is. */
  happenings(before: S, after: S, step: Step, where: Where): readonly Happening[]
  /** The finer steps that one step stands for, in their order. Without it, or if it returns none, a step has no parts. */
  within?(before: S, step: Step): readonly FinerStep<S>[]
  /** Explains what the summary abbreviates. */
  readonly legend?: string
}
