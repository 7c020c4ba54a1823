import type { AdapterRule } from "../protocol/rules.ts"
import type { ComparisonRow } from "../protocol/types.ts"
import type { ResolvedEvent } from "./events.ts"

/** Runs events on an implementation, and follows it as long as it is legal. Both `start` and `perform` return the rule that it violates. */
export interface SubjectOracle {
  readonly timeline: readonly ComparisonRow[]
  /** The node for which `leader` stands in an event. */
  readonly leader: number | null
  start(): Promise<AdapterRule | undefined>
  /** Whether the event can be performed now. A run skips it otherwise. */
  allows(event: ResolvedEvent): boolean
  perform(event: ResolvedEvent): Promise<AdapterRule | undefined>
}

/** Ends a run that the model cannot follow within its limits. */
export class TooManyOutcomes extends Error {}
