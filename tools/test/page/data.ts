// The data of the HTML page for `quorate test URL`, which compares the responses of a live server with those of Kafka or
// ZooKeeper. A rule is one requirement on responses: either a guarantee, whose violation fails the test, or a convention,
// whose violation is only reported. All texts are already formatted, so view.tsx only lays them out.

import type { DivergenceLine } from "../report.ts"

/** The page of a test of a live server. */
export interface TestPage {
  readonly kind: "test"
  readonly title: string
  readonly verdict: string
  /** Whether the verdict of the whole test is `violated`. `isBad` marks the features and divergences that cause it. */
  readonly isBroken: boolean
  /** What was found. */
  readonly says: string
  /** What was checked. */
  readonly source: string
  /** What limits the verdict, a sentence each. */
  readonly notes: readonly string[]
  /** The system that the server is compared with: "Kafka" or "ZooKeeper". */
  readonly original: string
  /** The column headings of the table of features. */
  readonly heads: readonly string[]
  readonly features: readonly ShownFeature[]
  readonly divergences: readonly ShownDivergence[]
}

/** A feature is a group of rules, such as those of `fetch`. It is one row of the table. */
export interface ShownFeature {
  /** One for each head. The first is the name. */
  readonly cells: readonly [name: string, result: string, rules: string, checks: string]
  readonly remark: string
  /** Whether one of its divergences fails the test. */
  readonly isBad: boolean
  /** A rule's `mark` is ✓, ✗, ≠ (a violated convention) or – (not checked). `count` says how many responses it checked. */
  readonly rules: readonly Readonly<Record<"name" | "mark" | "kind" | "says" | "source" | "count", string>>[]
}

/** A divergence is a response that violates a rule, with the requests that led to it. */
export interface ShownDivergence {
  readonly id: string
  /** ✗ if it fails the test, and otherwise ≠. */
  readonly mark: string
  /** Its feature, and the kind of its rule. */
  readonly labels: string
  /** What the rule requires. `source` says where that is specified. */
  readonly says: string
  readonly source: string
  /** The requests and their responses. */
  readonly lines: readonly DivergenceLine[]
  readonly expected: string
  /** Only for an intermittent divergence: a sentence that says how many repeats reproduced it. */
  readonly rate: string | undefined
  /** Whether the user has listed it as a known divergence, which does not fail the test. */
  readonly isKnown: boolean
  /** Whether it fails the test: it violates a guarantee, and is not known. */
  readonly isBad: boolean
}
