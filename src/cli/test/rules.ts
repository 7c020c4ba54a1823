import { type ListedRule, liveSystems, rulesOf } from "../../commands/test/catalog.ts"
import { kindText, titles } from "../../commands/test/messages/sentences.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { parseUrl } from "../../wire/url.ts"
import { type Io, paintFor } from "../io.ts"
import { featuresIn, type Values } from "./arguments.ts"

/** `quorate test --rules`: the rules of both systems, or of the one that a word or a URL names. It connects to nothing. */
export function listRules(given: string | undefined, values: Values, io: Io): number {
  const named = liveSystems.find((system) => system === given)
  const systems = given === undefined ? liveSystems : [named ?? parseUrl(given).system]
  const rules = rulesOf(systems, featuresIn(values))
  const lines = rules.flatMap((rule, at) => [...heading(rule, rules[at - 1], io), ...ruleLines(rule, io)])
  io.out(values.json === true ? JSON.stringify({ rules }, null, 2) : [...lines, "", summary(rules)].join("\n"))
  return 0
}

function heading({ system, feature }: ListedRule, before: ListedRule | undefined, io: Io): readonly string[] {
  if (before?.system === system && before.feature === feature) return []
  return [...(before === undefined ? [] : [""]), paintFor(io).strong(`${titles[system]}: ${feature}`)]
}

const ruleLines = (rule: ListedRule, io: Io): readonly string[] => [
  `  ${rule.name} (${kindText(rule, rule.system)})`,
  ...wrapText(`${rule.says}.`, io.width, "      "),
  ...wrapText(`Source: ${rule.source}`, io.width, "      ", "        ").map(paintFor(io).faint),
]

function summary(rules: readonly ListedRule[]): string {
  const guarantees = rules.filter(({ kind }) => kind === "guarantee").length
  return `${formatCount(rules.length, "rule")}, with ${formatCount(guarantees, "guarantee")}. Only a violated guarantee fails a test.`
}
