// Analyses the control flow of a start script without running it: which commands may be skipped, and which variables
// they set or export.

import { posix } from "node:path"
import { type ShellCommand, withWords } from "./shell.ts"

/** Words before the program of a command. */
const leading = /^(exec|nohup|env|time|sudo|source|\.)$/

/** Commands that are expected to succeed, so that `&&` after them is no condition. */
const succeeding =
  /^(\w+=.*|export|unset|set|cd|cp|mv|rm|ln|mkdir|touch|chmod|chown|echo|printf|cat|tee|sed|envsubst|sleep|true|:|\})$/s

/**
 * Whether a launcher such as `env` may change the variables of its program. That is assumed if it has an option,
 * because options are not interpreted. And `sudo` hides the container's variables from a shell or an image's script.
 */
const changesVariables = (word: string, next = ""): boolean =>
  (/^(exec|env|time|sudo)$/.test(word) && next.startsWith("-")) || (word === "sudo" && /sh$|\/docker\//.test(next))

/** A command without the words before its program that change nothing, such as `exec`. */
export function dropLaunchers(all: ShellCommand): ShellCommand {
  const found = all.findIndex((word, at) => !leading.test(word) || changesVariables(word, all[at + 1]))
  if (found === 0) return all
  const first = found < 0 ? all.length : found
  return withWords(all, all.slice(first), { isSourced: all.slice(0, first).some((word) => /^(source|\.)$/.test(word)) })
}

/**
 * Whether a command may be skipped although the server starts: it is in a branch, or follows an `&&` whose left side
 * may fail. A condition that the server's `start` depends on too does not count, because it must have held.
 */
export function isUncertain({ isOptional, needs = [] }: ShellCommand, start: ShellCommand = []): boolean {
  const mayFail = ([first = ""]: ShellCommand): boolean =>
    !succeeding.test(first) && !succeeding.test(posix.basename(first))
  return isOptional === true || needs.some((one) => mayFail(one) && !start.needs?.includes(one))
}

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
/** Four ways to give `X` a default: `[ -z "$X" ] && X=1`, `[ -n "$X" ] || X=1`, the first with `if`, and `: ${X:=1}`. */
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
