import { cached } from "../../../src/support/collections.ts"
import type { CommandCall } from "../../strict/core/feature.ts"
import type { StrictRule } from "../../strict/core/rule.ts"
import type { RuleResult } from "../report.ts"
import type { BlockedError } from "../server.ts"

/** How many failures it takes before later runs avoid an API version or a command. One alone could be chance. */
const failuresToAvoid = { version: 3, command: 5 }

interface Count {
  all: number
  bad: number
}

function count(counts: Map<string, Count>, name: string, isBad: boolean): void {
  const { all, bad } = counts.get(name) ?? { all: 0, bad: 0 }
  counts.set(name, { all: all + 1, bad: isBad ? bad + 1 : bad })
}

/** How often a setting or an ACL blocked a request, and which rules went unchecked. */
export interface BlockedRequests {
  readonly reason: string
  readonly isGuess: boolean
  readonly rules: Set<string>
  requests: number
}

/** Counts what the runs of a test have really done. */
export class TestStatistics {
  runs = 0
  requests = 0
  readonly blockers = new Map<string, BlockedRequests>()
  readonly #rules = new Map<string, Count>()
  readonly #messages = new Map<string, Count>()
  readonly #commands = new Map<string, Count>()

  message(via: string, isAnswered: boolean): void {
    count(this.#messages, via, !isAnswered)
  }

  check({ name }: StrictRule, isKept: boolean): void {
    count(this.#rules, name, !isKept)
  }

  call({ command }: CommandCall, endedRun: boolean): void {
    count(this.#commands, command, endedRun)
  }

  countBlocked({ message: reason, isGuess }: BlockedError, rules: readonly StrictRule[]): void {
    const known = cached(this.blockers, reason, () => ({ reason, isGuess, rules: new Set<string>(), requests: 0 }))
    known.requests += 1
    for (const { name } of rules) known.rules.add(name)
  }

  resultOf(rule: StrictRule): RuleResult {
    const { all = 0, bad = 0 } = this.#rules.get(rule.name) ?? {}
    return { ...rule, checks: all, failures: bad }
  }

  /** The API versions that were tried a few times, and never answered. */
  get deadVersions(): readonly string[] {
    return [...this.#messages]
      .filter(([, { all, bad }]) => bad >= failuresToAvoid.version && bad === all)
      .map(([via]) => via)
  }

  /** The commands that end most of the runs that have them. Later runs skip them, because they would hide the rest. */
  get spoilers(): readonly string[] {
    return [...this.#commands]
      .filter(([, { all, bad }]) => bad >= failuresToAvoid.command && 2 * bad > all)
      .map(([name]) => name)
  }
}
