// The interface by which a model describes its steps in words. The engine does not use it: the code that prints a
// counterexample does, to show "broker 3 replicates r1" instead of the changed fields.

import type { Step } from "./step.ts"
import type { Where } from "./where.ts"

/** The columns that a trace shows for a state, most important first. Maps each column name to a short value. */
export type Summary = Readonly<Record<string, string>>

/** An arrow in a diagram: a delivered message, or a network partition between two processes that starts or heals. */
export interface Arrow {
  /** The processes at its ends, named as in `who` and in the summary: `broker 1`. */
  readonly from: string
  readonly to: string
  /** The message in a few words: `fetch`. */
  readonly says: string
  /** Set if the arrow shows a network partition instead of a message. */
  readonly link?: "cut" | "healed"
}

/** Something that a step did. Neighbouring steps that did the same share one line. */
export interface Happening {
  /** The subject, such as `broker 3`. */
  readonly who: string
  /** A verb in the third person, and the rest: `replicates r1`. */
  readonly does: string
  /** Printed only if there is nothing else to say about the step that violates a property. */
  readonly isMinor?: true
  /** Set if it is part of every such event, as a registration is of a restart. The timeline of an incident leaves it out. */
  readonly isRoutine?: true
  /** Set if it changes who is in charge, as an election does. No two of these share a line, even within one step. */
  readonly isTurn?: true
  /** Clauses that this one makes redundant, so they are not printed: `broker 1 starts to lead`. */
  readonly implies?: readonly string[]
  readonly arrow?: Arrow
}

/** A message in flight. It has arrived if it is gone after a step that has an arrow between the same two processes. */
export interface InFlightMessage {
  /** The sender and the receiver, named as in an arrow. */
  readonly from: string
  readonly to: string
  /** Without an article: `Fetch request`. */
  readonly name: string
  /** What it carries, in a few words: `offset 1, epoch 0`. */
  readonly content?: string
  /** Set if such messages are always in flight. A trace then mentions one only if it is stale and still has an effect. */
  readonly isRoutine?: true
}

/** A part of a step, with the state after it. */
export interface FinerStep<S> extends Step {
  readonly after: S
}

/** How to display a model's traces. By default, every step is shown with the values that it changed. */
export interface Story<S> {
  /** The columns for a state. `where` locates the violation, so you can show only the affected partition. */
  summary(state: S, where: Where): Summary
  /** Describes what a step did. A step without a description shares the line of the next step that has one. */
  happenings(before: S, after: S, step: Step, where: Where): readonly Happening[]
  /** Set by Quorate: the actions of an extension, which `happenings` does not know. */
  readonly addedActions?: readonly string[]
  /** The substeps of a compound step, in order. Omit it, or return none, if a step has no substeps. */
  within?(before: S, step: Step): readonly FinerStep<S>[]
  /** The messages in flight, oldest first. A trace shows when a delayed message was sent and when it arrived. */
  messages?(state: S, where: Where): readonly InFlightMessage[]
  /** The sentence after "Where:" for the named property. By default, the fields of `where` are listed. */
  place?(state: S, where: Where, property: string): string | undefined
  /** Sentences that say why the last state violates the property, such as why a process is stuck once it `isHealed`. */
  reasons?(state: S, where: Where, property: string, isHealed: boolean): readonly string[]
  /** Explains what the summary abbreviates. */
  readonly legend?: string
  /** The sentences of `legend` that a trace does not need if it ends in this state. */
  needlessLegend?(end: S): readonly string[]
}
