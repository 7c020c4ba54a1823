import type { DivergenceLine } from "../commands/test/report.ts"

/** The page of a test of a live server. */
export interface TestPage {
  readonly kind: "test"
  readonly title: string
  readonly verdict: string
  readonly isBroken: boolean
  /** What was found. */
  readonly says: string
  /** What was checked. */
  readonly source: string
  /** What limits the verdict, a sentence each. */
  readonly notes: readonly string[]
  /** "Kafka" */
  readonly original: string
  readonly heads: readonly string[]
  readonly features: readonly ShownFeature[]
  readonly divergences: readonly ShownDivergence[]
}

export interface ShownFeature {
  /** One for each head. The first is the name. */
  readonly cells: readonly [name: string, result: string, rules: string, checks: string]
  readonly remark: string
  readonly isBad: boolean
  readonly rules: readonly Readonly<Record<"name" | "mark" | "kind" | "says" | "source" | "count", string>>[]
}

export interface ShownDivergence {
  readonly id: string
  readonly mark: string
  /** Its feature, and the kind of its rule. */
  readonly labels: string
  readonly says: string
  readonly source: string
  readonly lines: readonly DivergenceLine[]
  readonly expected: string
  readonly rate: string | undefined
  readonly isKnown: boolean
  readonly isBad: boolean
}
