import { type RuleChoice, ruleChoices } from "../../formats/spec/choices.ts"
import type { System } from "../../formats/spec/system.ts"
import { partAt } from "../../support/validate.ts"

/** A configuration that records which of its rules are read. */
export interface RecordingConfig {
  readonly config: unknown
  /** The ids of the rules that were read so far. */
  readonly read: ReadonlySet<string>
}

/**
 * A copy of a configuration that records which rules a model reads. The model cannot depend on any other rule, so it behaves
 * the same under every configuration that agrees on the rules that were read.
 */
export function recordRuleReads(system: System, config: unknown): RecordingConfig {
  const read = new Set<string>()
  const rules = ruleChoices(system)
  return { config: proxyPart(config, [], rules, read), read }
}

function proxyPart(part: unknown, at: readonly string[], rules: readonly RuleChoice[], read: Set<string>): unknown {
  const below = rules.filter(({ path }) => path.length > at.length && at.every((key, index) => key === path[index]))
  if (typeof part !== "object" || part === null || below.length === 0) return part
  const own = new Map(
    below.filter(({ path }) => path.length === at.length + 1).map(({ id, path }) => [path.at(-1), id]),
  )
  const copy = Object.fromEntries(
    Object.entries(part).map(([key, value]) => [key, proxyPart(value, [...at, key], below, read)]),
  )
  return new Proxy(copy, {
    get(target, key) {
      const rule = own.get(key as string)
      if (rule !== undefined) read.add(rule)
      return Reflect.get(target, key)
    },
  })
}

/** Whether two configurations of a system have the same values for these rules. */
export function agreeOn(rules: ReadonlySet<string>, system: System, left: unknown, right: unknown): boolean {
  return ruleChoices(system).every(({ id, path }) => !rules.has(id) || partAt(left, path) === partAt(right, path))
}
