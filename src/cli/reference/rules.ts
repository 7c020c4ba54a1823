import { join } from "node:path"
import { ruleChoices } from "../../formats/spec/choices.ts"
import { type HiddenBug, hiddenBy, type RuleSource, readRules, type SpecRule } from "../../formats/spec/rules.ts"
import type { System } from "../../formats/spec/system.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { wrapText } from "../../support/text.ts"
import type { CommandContext } from "../context.ts"
import { parse } from "../input/arguments.ts"
import { createStyles, type Io } from "../io.ts"

const rulesHelp = `quorate rules [ID]

Lists the rules that the models follow. With an ID, shows that rule with its source, what the model simplifies, and the
published bugs that the simplification hides. With an ID prefix, lists all matching rules.

  --json   one JSON document on stdout

Examples
$ quorate rules kafka
$ quorate rules kafka.truncation`

/** `quorate rules [ID]`: all rules, or those whose id is ID or begins with it. */
export function rules(args: readonly string[], { io, root, systems, help }: CommandContext): number {
  const { values, positionals } = parse("rules", args, {})
  if (values.help === true) return help(rulesHelp)
  const [id, ...more] = positionals
  if (more.length > 0) throw new QuorateError("USAGE", `rules: expected one id at most, found ${more.join(" ")} too`)
  const all = readRules(join(root, "spec/rules"))
  const chosen = id === undefined ? all : findByPrefix(id, all)
  if (chosen.length === 0 && id !== undefined) throw newUnknownRuleError(id, all)
  if (values.json === true) io.out(JSON.stringify({ rules: chosen }, null, 2))
  else
    for (const line of chosen.length === 1
      ? chosen.flatMap((rule) => formatRule(rule, io, systems))
      : formatOverview(chosen, io))
      io.out(line)
  return 0
}

/** The rule or the group of rules with this name, or else all rules whose id begins with it. */
function findByPrefix(id: string, all: readonly SpecRule[]): readonly SpecRule[] {
  const named = all.filter((rule) => rule.id === id || rule.id.startsWith(`${id}.`))
  return named.length > 0 || id === "" ? named : all.filter((rule) => rule.id.startsWith(id))
}

function newUnknownRuleError(id: string, all: readonly SpecRule[]): QuorateError {
  const valid = formatSuggestion(
    id,
    all.map((rule) => rule.id),
  )
  return new QuorateError("UNKNOWN_RULE", `rules: expected the id of a rule, or the start of one, found ${id}${valid}`)
}

function formatOverview(all: readonly SpecRule[], io: Io): readonly string[] {
  const { strong } = createStyles(io)
  const modelled = all.filter(({ status }) => status === "modelled").length
  return [
    ...all.flatMap(({ id, says, status }) => [
      `${strong(id)}${status === "modelled" ? "" : ` (${status})`}`,
      ...wrapText(says, io.width, "  "),
    ]),
    "",
    `${all.length} rules, ${modelled} of them modelled. One in full: ${io.program} rules ID`,
  ]
}

function formatRule(rule: SpecRule, io: Io, systems: readonly System[]): readonly string[] {
  const { strong } = createStyles(io)
  const line = (name: string, text: string | undefined): readonly string[] =>
    text === undefined ? [] : wrapText(`${name}: ${text}`, io.width, "  ", "    ")
  // `also` has further sources, each a plain reference or a full source. `coarse` says how the model simplifies the
  // rule.
  const { also = [] } = rule
  const named = also.filter((one) => typeof one === "string")
  return [
    strong(rule.id),
    ...wrapText(rule.says, io.width, "  "),
    ...paragraphs(rule.details).flatMap((paragraph) => ["", ...wrapText(paragraph, io.width, "  ")]),
    "",
    ...line("status", rule.status),
    ...line("reason", rule.reason),
    ...line("since", rule.since),
    ...line("choice", rule.choice === undefined ? undefined : describeChoice(rule.choice, systems)),
    ...formatHistoryLines(rule).flatMap((former) => line("history", former)),
    ...Object.entries(rule.unnoticed ?? {}).flatMap(([value, why]) => line(`why ${value} violates no property`, why)),
    ...line("simplified", rule.coarse),
    ...formatHiddenLines(rule).flatMap((hidden) => line("hides", hidden)),
    ...line("source", describeSource(rule.source)),
    ...line("also", named.length === 0 ? undefined : named.join(", ")),
    ...also.flatMap((one) => (typeof one === "string" ? [] : line("also", describeSource(one)))),
    ...line("file", `spec/rules/${rule.file}`),
  ]
}

const paragraphs = (text = ""): readonly string[] => text.split("\n").filter((paragraph) => paragraph.trim() !== "")

/** A choice with its values, of which the first is the default. */
function describeChoice(id: string, systems: readonly System[]): string {
  const { values: [first, ...others] = [], labelled } =
    systems.flatMap(ruleChoices).findLast((one) => one.id === id) ?? {}
  const rest = others.length === 0 ? "" : `; other values: ${others.join(", ")}`
  return first === undefined
    ? id
    : `${id}, by default ${first}${labelled === undefined ? rest : `; values: ${labelled}`}`
}

/** What older versions did, a line for each: `kip101 from 0.11.0 until 2.0.0 (KIP-279)`. */
const formatHistoryLines = ({ history = [] }: SpecRule): readonly string[] =>
  history.map(({ is, from, until, see }, index) => {
    const first = from ?? history[index - 1]?.until
    const versions = [first && `from ${first}`, until && `until ${until}`].filter(Boolean).join(" ")
    return `${is} ${versions || "in all versions"} (${see})`
  })

/** What a simplified rule hides, a line for each: `KAFKA-7152 until 2.1.0: …`. */
function formatHiddenLines(rule: SpecRule): readonly string[] {
  if (rule.hides === undefined) return []
  const all = hiddenBy(rule)
  return all.length === 0 ? ["no published bug was found"] : all.map(describeHidden)
}

/** A hidden bug in a line, with the releases that have it where they are known. */
export function describeHidden({ see, says, from, until }: HiddenBug): string {
  const versions = [from && ` from ${from}`, until && ` until ${until}`].filter(Boolean).join("")
  return `${see}${versions}: ${says}`
}

/** Where a rule can be read. */
export function describeSource(source: RuleSource): string {
  if ("document" in source) return [source.document, source.section].filter((part) => part !== undefined).join(", ")
  const [from, to = from] = source.lines ?? []
  const anchor = from === undefined ? "" : `#L${from}-L${to}`
  return `https://github.com/${source.repo}/blob/${source.commit}/${source.path}${anchor}`
}
