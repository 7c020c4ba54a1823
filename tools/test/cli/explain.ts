import type { RunCommand } from "../../../src/cli/commands.ts"
import { explain as explainWith } from "../../../src/cli/reference/explain.ts"
import type { GlossaryEntry } from "../../../src/formats/spec/terms.ts"
import { formatList } from "../../../src/support/text.ts"
import { liveSystems, parseRuleName, selectRules } from "../catalog.ts"
import { formatRuleKind, titles } from "../messages/sentences.ts"

/** `quorate explain`, which also knows the rules of `quorate test`. */
export const explain: RunCommand = (args, context) => explainWith(args, context, findLiveRule)

/** Both systems may have a rule of this name. */
function findLiveRule(given: string): GlossaryEntry | undefined {
  const rules = selectRules(liveSystems).filter(({ name }) => name === parseRuleName(given))
  const [rule] = rules
  if (rule === undefined) return undefined
  const places = rules.map(
    (one) => `${titles[one.system]}'s feature ${one.feature} (${formatRuleKind(one, one.system)})`,
  )
  return {
    term: rule.name,
    also: [],
    says: `${rule.says}. quorate test checks it in ${formatList(places)}. Source: ${rule.source}`,
  }
}
