import type { ExhaustiveOptions, Watch } from "../../engine/index.ts"
import type { MutantTrace } from "./kept-traces.ts"
import type { RuleChange } from "./rule-change.ts"
import type { FoundViolations, ViolationSummary } from "./violations.ts"

/** A property that a changed rule violates, and where that was found. */
export interface KnockoutViolation extends ViolationSummary {
  /** In the scenario itself (`here`), by replaying a stored trace (`trace`), or in random runs of the small scenario that a stored trace has in its file (`runs`). */
  readonly by: "here" | "trace" | "runs"
  /** The trace, unless it was found in the scenario itself. */
  readonly file: string | null
}

/** The effects of changing one rule. */
export interface KnockoutRow {
  readonly change: RuleChange
  /** What was found in the scenario itself; null if it was not searched, or cannot be built with the change. */
  readonly here: FoundViolations | null
  readonly isPossible: boolean
  /** The properties that the change violates, each with its best trace: one from the scenario itself if there is any. */
  readonly broken: readonly KnockoutViolation[]
  /** How many of the small scenarios were tried. They are tried if neither the scenario nor a trace violates a property. */
  readonly small: { readonly tried: number; readonly of: number }
  /** Traces in which this change violates a property together with changes of other rules. */
  readonly together: readonly MutantTrace[]
  /** Why no property notices the change, from the rule's entry; null if the entry does not say. */
  readonly why: string | null
}

/** Whether the scenario can be built with the change, and no violated property is known. */
export const violatesNothing = ({ broken, isPossible }: KnockoutRow): boolean => broken.length === 0 && isPossible

/** What stops a search, and hears of its progress. */
export type SearchWatch = Watch & Pick<ExhaustiveOptions, "memoryLeft">
