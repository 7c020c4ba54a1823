// Analyses the control flow of a start script without running it: which commands may be skipped, and which variables
// they set or export.

import { posix } from "node:path"
import type { ShellCommand } from "./start.ts"

/** Words before the program of a command. */
const leading = /^(if|then|elif|else|do|while|until|!|\{|exec|nohup|env|time|sudo|source|\.)$/
/** Commands that are expected to succeed, so that `&&` after them is no condition. */
const succeeding =
  /^(\w+=.*|export|unset|set|cd|cp|mv|rm|ln|mkdir|touch|chmod|chown|echo|printf|cat|tee|sed|envsubst|sleep|true|:|\})$/s

/** Options are not interpreted, and `sudo` hides the container's variables from a shell or an image's script. */
const changesVariables = (word: string, next = ""): boolean =>
  (/^(exec|env|time|sudo)$/.test(word) && next.startsWith("-")) || (word === "sudo" && /sh$|\/docker\//.test(next))

/** Splits off the keywords of a command. Those that matter for the control flow become commands of their own. */
export function splitKeywords(all: ShellCommand): {
  readonly keywords: readonly ShellCommand[]
  readonly words: ShellCommand
} {
  if (all[0] === "function") {
    const { keywords, words } = splitKeywords(all.slice(2))
    return { keywords: [["()"], ...keywords], words }
  }
  const found = all.findIndex((word, at) => !leading.test(word) || changesVariables(word, all[at + 1]))
  const first = found < 0 ? all.length : found
  const keywords = all.slice(0, first).flatMap((word) => {
    if (/^(if|while|until)$/.test(word)) return [["if"]]
    if (/^(else|elif)$/.test(word)) return [["else"]]
    if (/^(source|\.)$/.test(word)) return [["source"]]
    return word === "{" ? [["{"]] : []
  })
  return { keywords, words: all.slice(first) }
}

/**
 * The commands that may not run before the last one: those in a branch, a loop or a function, after `||`, or after a
 * test and `&&`.
 */
export function findUncertainCommands(commands: readonly ShellCommand[]): ReadonlySet<ShellCommand> {
  const unsure = new Set<ShellCommand>()
  const blocks: { readonly start: number; readonly isOptional: boolean }[] = []
  const optionalEnds = new Map<number, number>()
  const lastChain = commands.findLastIndex((words, at) => !isJoint(words) && !isJoint(commands[at - 1]))
  // The caller leaves out the server's start. If the list then ends with `&&`, the server starts only if that last
  // chain succeeds, so `&&` does not make its commands uncertain.
  const isChainNeeded = commands.at(-1)?.[0] === "&&"
  let depth = 0
  // Whether the current `&&` chain has had a command that may fail.
  let isTested = false
  for (const [at, words] of commands.entries()) {
    const [first = ""] = words
    const joint = commands[at - 1]?.[0]
    if (isJoint(words)) continue
    if (/^(if|case|for)$/.test(first)) depth += 1
    if (/^(fi|esac|done)$/.test(first)) depth = Math.max(0, depth - 1)
    if (joint !== "&&" && joint !== "|") isTested = false
    const isGuarded = joint === "||" || (joint === "&&" && isTested && !(isChainNeeded && at > lastChain))
    if (depth > 0 || isGuarded || (joint === "|" && unsure.has(commands[at - 2] ?? []))) unsure.add(words)
    isTested ||= !succeeding.test(first) && !succeeding.test(posix.basename(first))
    if (first === "{")
      blocks.push({
        start: at,
        isOptional: isGuarded || joint === "()" || (unsure.has(commands[at - 1] ?? []) && joint === "source"),
      })
    if (first === "(") blocks.push({ start: at, isOptional: true })
    // A pattern of `case` ends with a bracket that nothing opened.
    const isClosing = first === "}" || (first === ")" && commands[blocks.at(-1)?.start ?? -1]?.[0] === "(")
    const block = isClosing ? blocks.pop() : undefined
    if (block?.isOptional) optionalEnds.set(block.start, at)
  }
  let end = -1
  for (const [at, words] of commands.entries()) {
    end = Math.max(end, optionalEnds.get(at) ?? -1)
    if (at <= end) unsure.add(words)
  }
  return unsure
}

/** Whether a command is `|`, `||` or `&&`. The parser returns these operators as commands of their own. */
const isJoint = (words: ShellCommand = []): boolean => /^(\|\|?|&&)$/.test(words[0] ?? "")

/** The `NAME=value` words with which a command sets variables. */
export function listAssignments(words: ShellCommand): readonly { readonly name: string; readonly text: string }[] {
  const isDeclaration = /^(export|declare|typeset|local|readonly)$/.test(words[0] ?? "")
  const end = isDeclaration ? -1 : words.findIndex((word) => !/^\w+=/.test(word))
  return (end < 0 ? words : words.slice(0, end)).flatMap((word) => {
    const [, name, text = ""] = /^(\w+)=(.*)$/s.exec(word) ?? []
    return name === undefined ? [] : { name, text }
  })
}

/**
 * The variables that commands assign, but that the programs they start do not see. `inherited` ones are exported
 * already.
 */
export function listUnexported(
  commands: readonly ShellCommand[],
  inherited: readonly { readonly name: string }[],
): readonly string[] {
  if (commands.some((words) => /^set .*(-\w*a|allexport)/.test(words.join(" ")))) return []
  const exporting = commands.filter((words) => /^(export|(declare|typeset) -\w*x)/.test(words.join(" ")))
  const exported = new Set([...inherited.map(({ name }) => name), ...exporting.flat().map((one) => one.split("=")[0])])
  return commands.flatMap(listAssignments).flatMap(({ name }) => (exported.has(name) ? [] : name))
}

/** The variables that a command changes in a way that is not evaluated, such as `read X` or `X+=1`. */
export function listComputedVariables(words: ShellCommand): readonly string[] {
  const [first = "", second = "", third = ""] = words
  if (first === "for") return [second]
  if (first === "printf" && second === "-v") return [third]
  if (/^(read|let|mapfile|\(\()$/.test(first))
    return (
      words
        .slice(1)
        .join(" ")
        .match(/\b[A-Za-z_]\w*/g) ?? []
    )
  return words.flatMap((word) => /^\w+(?=\+=)|(?<=\$\{)\w+(?=:?=)/.exec(word)?.[0] ?? [])
}

const variableTest = (flag: string): string => String.raw`(?:\[\[?|test) ${flag} "?\$\{?(\w+)(?::?-)?\}?"?(?: \]\]?)?`
const assignment = String.raw`(export )?\1="?([\w.,:/@-]+)"?`
const defaultForms = [
  `${variableTest("-z")} && ${assignment}`,
  String.raw`${variableTest("-n")} \|\| ${assignment}`,
  String.raw`if ${variableTest("-z")}[\s;]+then\s+${assignment}[\s;]+fi`,
  String.raw`: "?\$\{(\w+):=()([\w.,:/@-]+)\}"?`,
].map((form) => new RegExp(String.raw`(?<=(?:^|;)[ \t]{0,40})${form}(?=[ \t]*(?:[;#]|$))`, "gm"))

/** Rewrites the usual ways to give a variable a default as `X=${X:-default}`, which has no branch. */
export const normalizeDefaults = (script: string): string =>
  defaultForms.reduce(
    (text, form) => text.replaceAll(form, (_, name, keyword = "", value) => `${keyword}${name}=\${${name}:-${value}}`),
    script,
  )
