import { createStyles, type Io } from "../../../src/cli/io.ts"
import { parseFeatures, type TestArguments } from "../../../src/cli/test/arguments.ts"
import { formatCount, wrapText } from "../../../src/support/text.ts"
import { parseUrl } from "../../wire/url.ts"
import { type ListedRule, liveSystems, selectRules } from "../catalog.ts"
import { formatRuleKind, titles } from "../messages/sentences.ts"

/** `quorate test --rules`: the rules of both systems, or of the one that a word or a URL names. It connects to nothing. */
export function listRules(given: string | undefined, values: TestArguments, io: Io): number {
  const named = liveSystems.find((system) => system === given)
  const systems = given === undefined ? liveSystems : [named ?? parseUrl(given).system]
  const rules = selectRules(systems, parseFeatures(values))
  const lines = rules.flatMap((rule, at) => [...formatHeading(rule, rules[at - 1], io), ...formatRule(rule, io)])
  io.out(values.json === true ? JSON.stringify({ rules }, null, 2) : [...lines, "", formatSummary(rules)].join("\n"))
  return 0
}

function formatHeading({ system, feature }: ListedRule, before: ListedRule | undefined, io: Io): readonly string[] {
  if (before?.system === system && before.feature === feature) return []
  return [...(before === undefined ? [] : [""]), createStyles(io).strong(`${titles[system]}: ${feature}`)]
}

const formatRule = (rule: ListedRule, io: Io): readonly string[] => [
  `  ${rule.name} (${formatRuleKind(rule, rule.system)})`,
  ...wrapText(`${rule.says}.`, io.width, "      "),
  ...wrapText(`Source: ${rule.source}`, io.width, "      ", "        ").map(createStyles(io).faint),
]

function formatSummary(rules: readonly ListedRule[]): string {
  const guarantees = rules.filter(({ kind }) => kind === "guarantee").length
  return `${formatCount(rules.length, "rule")}, with ${formatCount(guarantees, "guarantee")}. Only a violated guarantee fails a test.`
}
