// Evaluates the usual shell idioms with which a StatefulSet's pod derives its server id from its ordinal, the number at
// the end of its name.

import {
  dropLaunchers,
  isUncertain,
  listAssignments,
  listComputedVariables,
  normalizeDefaults,
} from "../containers/control-flow.ts"
import type { ContainerVariable } from "../containers/environment.ts"
import { parseCommands } from "../containers/shell.ts"
import type { ShellCommand } from "../containers/start.ts"
import { isImageScript } from "../containers/start.ts"

/** A command that cuts the number off a name, such as `hostname | awk -F- '{print $NF}'`. */
const cutting = /-[Fd] ?["']?-|\[0-9\]|\[:digit:\]|\\d|s\/[\w.*^-]{1,100}-\/\//
/** `${NAME}`, `$NAME`, and the forms that drop the start of a value or have a fallback. */
const reference = /\$\{(\w+)(?:(##?)"?([\w*.-]{1,200})"?|:( -\d{1,3}| ?\d{1,3})|:?[-?][^{}]{0,200})?\}|\$(\w+)/g
const command = /\$\((?!\()[^()]{1,200}\)|`[^`]{1,200}`/g
const sum = /\$\(\(([^()]{1,200})\)\)|\$\(expr ([^()]{1,200})\)|`expr ([^`]{1,200})`/g

/**
 * Writes a pod's number into a script, wherever the script cuts it off the pod's name or adds to it. Pods of a
 * StatefulSet have no other way to get different ids. Only these usual forms are replaced, and the rest of the script
 * stays as it is.
 */
export function withOrdinal(script: string, pod: string, variables: readonly ContainerVariable[]): string {
  const ordinal = /-(\d+)$/.exec(pod)?.[1]
  if (ordinal === undefined) return script
  const known = variables.filter(({ isUnknown }) => !isUnknown)
  // The script is rewritten statement by statement. `names` has the variables that hold the pod's name, `derived` those
  // that hold a number computed from its ordinal, and `constants` those with another known value.
  const names = new Set(["HOSTNAME", ...known.filter(({ value }) => value === pod).map(({ name }) => name)])
  const constants = new Map(known.map(({ name, value }) => [name, value]))
  const derived = new Map<string, string>()
  const normalized = normalizeDefaults(withoutDetours(script))
  const { conditional, computed } = classifyVariables(normalized)
  const assigned = new Set(variables.map(({ name }) => name))
  // Set after `eval` or `source`, which may have assigned any variable.
  let hasHiddenCode = false
  for (const name of computed) constants.delete(name)
  const assign = (name: string, text: string, isDerived: boolean): void => {
    const before = derived.get(name) ?? constants.get(name)
    const value = withDefaults(text)
    // Scripts take the pod's number in a branch that checks its name. Any other branch may or may not run.
    const isSure = !conditional.has(name) || value === before || (isDerived && !assigned.has(name))
    const isName = /^(\$\(|`)hostname( -s)?[)`]$/.test(value) || names.has(/^\$\{?(\w+)\}?$/.exec(value)?.[1] ?? "")
    assigned.add(name)
    derived.delete(name)
    constants.delete(name)
    if (isName) names.add(name)
    else names.delete(name)
    if (isSure && !computed.has(name) && /^\d+$/.test(value)) (isDerived ? derived : constants).set(name, value)
  }
  const withDefaults = (text: string): string =>
    text.replaceAll(/\$\{(\w+):-(\d+)\}/g, (all, name: string, standard: string) => {
      const isUnset = !assigned.has(name) && !computed.has(name) && !hasHiddenCode
      const value = isUnset ? "" : (derived.get(name) ?? constants.get(name))
      return value === undefined ? all : value || standard
    })
  // Scripts also match the name against a pattern that ends in `([0-9]+)$`, and read the ordinal from `BASH_REMATCH`.
  // It is group 2 if the pattern is `(.*)-([0-9]+)$`.
  const isMatched = /\(\[0-9\]\+\)\$/.test(script)
  const lastGroup = /\(\.[*+]\)-\(\[0-9\]\+\)\$/.test(script) ? 2 : 1
  const namesPod = (text: string): boolean =>
    /\bhostname\b/.test(text) || (text.match(/\w+/g) ?? []).some((word) => names.has(word))
  const rewrite = (statement: string): string => {
    let isDerived = false
    const use = (value: string | undefined, all: string): string => {
      isDerived ||= value !== undefined
      return value ?? all
    }
    const text = statement
      .replaceAll(`\${BASH_REMATCH[${lastGroup}]}`, (all) => use(isMatched ? ordinal : undefined, all))
      .replaceAll(command, (all) => use(namesPod(all) && cutsOrdinal(all, pod) ? ordinal : undefined, all))
      .replaceAll(reference, (all, braced?: string, sign?: string, prefix?: string, from?: string, plain?: string) => {
        const name = braced ?? plain ?? ""
        if (sign === undefined && from === undefined) return use(derived.get(name), all)
        const rest = prefix === undefined ? pod.slice(Number(from)) : withoutPrefix(pod, prefix, sign === "##")
        return use(names.has(name) && rest === ordinal ? ordinal : undefined, all)
      })
      .replaceAll(sum, (all, ...groups: (string | undefined)[]) => {
        const terms = withDefaults(groups[0] ?? groups[1] ?? groups[2] ?? "")
          .split("+")
          .map((term) => term.replaceAll(/[\s${}"]/g, ""))
        const values = terms.map((term) => derived.get(term) ?? constants.get(term) ?? term)
        const isOfPod = isDerived || terms.some((term) => derived.has(term))
        const total = values.reduce((sofar, value) => sofar + Number(value), 0)
        return use(isOfPod && values.every((value) => /^\d+$/.test(value)) ? String(total) : undefined, all)
      })
    // A statement on its own lacks the `if` or the loop that its keyword belongs to.
    const commands = splitCommands(text.replace(/^\s*(then|else|do|\{)\s/, ""))
    for (const { name, text: value } of commands.flatMap(listAssignments)) assign(name, value, isDerived)
    if (commands.some((words) => words[0] === "eval" || (words.isSourced && !isImageScript(words[0] ?? "")))) {
      hasHiddenCode = true
      constants.clear()
      derived.clear()
    }
    return text
  }
  return normalized
    .split(/(?<=[\n;&])/)
    .map(rewrite)
    .join("")
}

export const splitCommands = (script: string): readonly ShellCommand[] => parseCommands(script).map(dropLaunchers)

/** The variables that a script may or may not assign, and those that it changes in a way that is not evaluated. */
function classifyVariables(script: string): Readonly<Record<"conditional" | "computed", ReadonlySet<string>>> {
  const commands = splitCommands(script)
  return {
    conditional: new Set(
      commands
        .filter((words) => isUncertain(words))
        .flatMap(listAssignments)
        .map(({ name }) => name),
    ),
    computed: new Set(commands.flatMap((words) => (words[0] === "unset" ? words : listComputedVariables(words)))),
  }
}

/** Whether a command prints the number of a pod, and neither another part of its name nor a sum. */
function cutsOrdinal(text: string, pod: string): boolean {
  if (!cutting.test(text) || /(NF|\$\d) ?[+*-]|\b(expr|bc)\b/.test(text)) return false
  const field = /(?:-f ?|print \$)(\d+)/.exec(text)?.[1]
  return field === undefined || Number(field) === (/\brev\b/.test(text) ? 1 : pod.split("-").length)
}

function withoutPrefix(name: string, prefix: string, isLongest: boolean): string {
  if (!prefix.startsWith("*")) return name.startsWith(prefix) ? name.slice(prefix.length) : name
  const end = prefix.slice(1)
  return name.slice((isLongest ? name.lastIndexOf(end) : name.indexOf(end)) + end.length)
}

/**
 * Removes two idioms of charts that cannot be evaluated, and that do not change the cluster: reading an id back from
 * the disk if it has one, and replacing a server's own address in the list of servers.
 */
const withoutDetours = (script: string): string =>
  script
    .replaceAll(/^[ \t]*(?:export )?\w+_ID=.{1,200}(?:meta\.properties|\/myid).*$/gm, ":")
    .replaceAll(/\b(ZOO\w{0,10}_SERVERS)=`echo \$\1 \| sed [^`]{1,200}`/g, "$1=$$$1")

/** An id that a script writes into a file. An id that is not a number is unknown. */
interface WrittenId {
  readonly id: string
  /** Undefined unless the script shows the absolute path of the file. */
  readonly path: string | undefined
}

/** The ids that a script writes into files, after `withOrdinal`. */
export function listWrittenIds(script: string): readonly WrittenId[] {
  const code = script.replaceAll(/^[ \t]*#.*/gm, "")
  const ofKafka = code.split(/[\n;]|&&/).flatMap((line) => {
    // In a `sed` command, the new id follows the old one.
    const id = [...line.matchAll(/\b(?:broker|node)\\?\.id(?:=|" ")(\d+)\b/g)].at(-1)?.[1]
    return id === undefined ? [] : { id, path: findRedirection(line) }
  })
  const ofZooKeeper = [...code.matchAll(/(?:\becho (?:-n )?"?([\w${}]{1,80})"? ?)?(?:>>?|\| tee) ?\S{0,200}myid/g)]
    .map(([text, id = "unknown"]) => ({ id, path: findRedirection(text) }))
    .filter(({ id }) => !/^\$\{?ZOO(KEEPER)?_(SERVER|MY)_ID/.test(id))
  return [...ofKafka, ...ofZooKeeper]
}

const findRedirection = (text: string): string | undefined =>
  /(?:>|\| tee(?: -a)?) ?["']?(\/(?!dev\/)[\w./-]{1,200})["']?\s*$/.exec(text)?.[1]
