import { join } from "node:path"
import { QuorateError } from "../../errors.ts"
import { suggestion } from "../../spec/nearest.ts"
import { readRules } from "../../spec/rules.ts"
import { readTerms, type Term } from "../../spec/terms.ts"
import { storyOf } from "../../trace/story.ts"
import { runOf } from "../../trace/term-run.ts"
import { wrapped } from "../../trace/text.ts"
import type { Context } from "../context.ts"
import { parse } from "../input/arguments.ts"
import { paintFor } from "../io.ts"
import { storyOnly, traceLines } from "../print/violation-lines.ts"
import { sourceText } from "./rules.ts"

export const explainHelp = `quorate explain [TERM]

Explains a word of Kafka or ZooKeeper in two sentences, shows it in a tiny run of the model, and names the rule behind
it. Without TERM, lists all words.

Examples
$ quorate explain ISR
$ quorate explain min.insync.replicas`

/** `quorate explain [TERM]`: what a word of Kafka or ZooKeeper means, with a tiny run that shows it. */
export function explain(args: readonly string[], context: Context): number {
  const { io, root, help } = context
  const { values, positionals } = parse("explain", args, {})
  if (values.help === true) return help(explainHelp)
  const terms = readTerms(join(root, "spec/terms"))
  if (positionals.length === 0) {
    if (values.json === true)
      io.out(JSON.stringify({ terms: terms.map(({ term, also, says }) => ({ term, also, says })) }, null, 2))
    else for (const line of overview(terms, context)) io.out(line)
    return 0
  }
  const found = termCalled(positionals.join(" "), terms)
  const explained = explanation(found, context)
  if (values.json === true) io.out(JSON.stringify(explained.json, null, 2))
  else for (const line of explained.lines) io.out(line)
  return 0
}

/** Case, spaces, dots and hyphens do not matter. */
const plain = (word: string): string => word.toLowerCase().replaceAll(/[^a-z0-9=]/g, "")

function termCalled(given: string, terms: readonly Term[]): Term {
  const found = terms.find(({ term, also }) => [term, ...also].some((word) => plain(word) === plain(given)))
  if (found !== undefined) return found
  const words = terms.flatMap(({ term, also }) => [term, ...also])
  throw new QuorateError(
    "USAGE",
    `explain: expected a word that is explained here, found ${given}${suggestion(given, words)}`,
  )
}

function overview(terms: readonly Term[], { io }: Context): readonly string[] {
  const { strong } = paintFor(io)
  return [
    ...terms.flatMap(({ term, says }) => [strong(term), ...wrapped(firstSentence(says), io.width, "  ")]),
    "",
    `With a run that shows it: ${io.program} explain TERM`,
  ]
}

const firstSentence = (text: string): string => /^.*?\.(?= [A-Z]|$)/s.exec(text)?.[0] ?? text

function explanation(term: Term, { io, root, systems }: Context) {
  const { strong, faint } = paintFor(io)
  const { model, steps: all } = runOf(term, systems)
  const { where } = term
  // At the end, things can go on that no story tells.
  const last = storyOf(model, { steps: all, where }).steps.findLast(({ says }) => !/^[A-Z]/.test(says))
  const steps = all.slice(0, last?.last ?? all.length)
  const rules = readRules(join(root, "spec/rules")).filter(({ id }) => term.rules.includes(id))
  return {
    lines: [
      strong(term.term),
      ...wrapped(term.says, io.width, "  "),
      "",
      ...traceLines({ model, steps, where, isBroken: false }, storyOnly, io),
      "",
      ...rules.flatMap(({ id, says, source }) => [
        ...wrapped(`Rule ${id}: ${says}`, io.width, "  ", "    "),
        faint(`    ${sourceText(source)}`),
      ]),
    ],
    json: {
      term: term.term,
      also: term.also,
      says: term.says,
      rules: rules.map(({ id, says, source }) => ({ id, says, source })),
      model: term.model,
      steps,
    },
  }
}
