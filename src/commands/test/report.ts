import type { Call } from "../../oracle/strict/core/feature.ts"
import type { Rule } from "../../oracle/strict/core/rule.ts"

/** A rule, and how many answers were compared with it and broke it. Shrinking does not count. */
export interface RuleResult extends Rule {
  readonly checks: number
  readonly failures: number
}

export interface FeatureResult {
  readonly name: string
  /** `not checked`: no answer was compared with any of its guarantees, or a setting or a right stands in the way of one. */
  readonly status: "passed" | "diverges" | "not offered" | "not checked"
  /** What the server lacks, or what stands in the way. */
  readonly reason?: string
  readonly rules: readonly RuleResult[]
}

/** A request and its answer, in words. */
export interface Line {
  readonly request: string
  readonly answer: string
  /** "Produce v9" */
  readonly via?: string | undefined
}

export interface Divergence {
  /** The name of the rule. For a request that got no answer, a slash and the name of the request follow. */
  readonly id: string
  readonly rule: Rule
  readonly feature: string
  /** The last one has the wrong answer. */
  readonly lines: readonly Line[]
  /** The answers that keep the rule. */
  readonly expected: string
  /** The commands that show it again. A divergence of concurrent clients has none. */
  readonly calls?: readonly Call[]
  /** API versions that these commands avoid, because the server never answers them. */
  readonly without?: readonly string[] | undefined
  /** How often these commands were run again, and how often they showed it. */
  readonly repeats?: { readonly tries: number; readonly shown: number }
  readonly isKnown: boolean
}

export interface VersionUse {
  readonly api: string
  readonly offered: readonly [first: number, last: number]
  readonly used: readonly number[]
}

export interface TestReport {
  readonly system: "kafka" | "zookeeper"
  readonly url: string
  /** "3 brokers" */
  readonly server: string
  /**
   * `violated`: a guarantee is broken, and not known. `undecided`: the test was stopped, or its history could not be judged.
   * `unreached`: a feature that the server offers was not checked.
   */
  readonly verdict: "passed" | "violated" | "undecided" | "unreached"
  readonly stoppedBy?: "budget" | "interrupt" | "server"
  readonly seed: number
  readonly runs: number
  readonly requests: number
  readonly seconds: number
  readonly features: readonly FeatureResult[]
  readonly divergences: readonly Divergence[]
  readonly versions: readonly VersionUse[]
  /** The ids under `known` or `replay` that did not show. */
  readonly notSeen: readonly string[]
  /** Topics, groups and nodes of the test that could not be removed. */
  readonly leftovers: readonly string[]
  readonly notes: readonly string[]
}
