// The types of a test's report, as the library returns it and `--json` prints it.

import type { Finding, Report } from "../../src/report/report.ts"
import type { CommandCall } from "../strict/core/feature.ts"
import type { StrictRule } from "../strict/core/rule.ts"

/** A rule, and how many responses were compared with it and violated it. Shrinking does not count. */
export interface RuleResult extends StrictRule {
  readonly checks: number
  readonly failures: number
}

export interface FeatureResult {
  readonly name: string
  /** `not checked`: no response was compared with any of its guarantees, or a setting or ACL prevents checking one. */
  readonly status: "passed" | "diverges" | "not offered" | "not checked"
  /** What the server lacks, or what prevents the check. */
  readonly reason?: string
  readonly rules: readonly RuleResult[]
}

/** A request and its response, in words. */
export interface DivergenceLine {
  readonly request: string
  readonly answer: string
  /** The API and its version, such as "Produce v9". */
  readonly via?: string | undefined
}

/** A response that violates a rule, with the requests that led to it. */
export interface Divergence {
  /** The name of the rule. For a request that got no response, a slash and the name of the request follow. */
  readonly id: string
  readonly rule: StrictRule
  readonly feature: string
  /** The requests in order. The last one got the wrong response. */
  readonly lines: readonly DivergenceLine[]
  /** The responses that satisfy the rule. */
  readonly expected: string
  /** The commands that reproduce it. A divergence of concurrent clients has none. */
  readonly calls?: readonly CommandCall[]
  /** API versions that these commands avoid, because the server never responds to them. */
  readonly without?: readonly string[] | undefined
  /** How often these commands were run again, and how often they reproduced it. */
  readonly repeats?: { readonly tries: number; readonly shown: number }
  readonly isKnown: boolean
}

/** A divergence in a report. Its `property` is the name of its rule. */
export interface TestFinding extends Divergence, Finding {}

export interface VersionUse {
  readonly api: string
  readonly offered: readonly [first: number, last: number]
  readonly used: readonly number[]
}

/**
 * The `violations` are the new divergences from guarantees. Known divergences and those from conventions are `tolerated`.
 * The verdict is `unreached` if a feature that the server offers was not checked.
 */
export interface TestReport extends Report<TestFinding> {
  readonly system: "kafka" | "zookeeper"
  readonly url: string
  /** Describes the server, such as "3 brokers". */
  readonly server: string
  readonly stoppedBy?: "budget" | "interrupt" | "server"
  readonly seed: number
  readonly runs: number
  readonly requests: number
  readonly seconds: number
  readonly features: readonly FeatureResult[]
  readonly versions: readonly VersionUse[]
  /** The ids under `known` or `replay` that were not seen. */
  readonly notSeen: readonly string[]
  /** Topics, groups and nodes of the test that could not be removed. */
  readonly leftovers: readonly string[]
}
