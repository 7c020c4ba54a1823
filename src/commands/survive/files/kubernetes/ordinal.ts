import type { ContainerVariable } from "../containers/environment.ts"

/** A command that cuts the number off a name, such as `hostname | awk -F- '{print $NF}'`. */
const cutting = /-[Fd] ?["']?-|\[0-9\]|\[:digit:\]|\\d|s\/[\w.*^-]{1,100}-\/\//
/** `${NAME}`, `$NAME`, and the forms that drop the start of a value. */
const reference = /\$\{(\w+)(?:(##?)"?([\w*.-]{1,200})"?|: ?(-?\d{1,3}))?\}|\$(\w+)/g
const command = /\$\((?!\()[^()]{1,200}\)|`[^`]{1,200}`/g
const sum = /\$\(\(([^()]{1,200})\)\)|\$\(expr ([^()]{1,200})\)|`expr ([^`]{1,200})`/g

/**
 * Writes a pod's number into a script, wherever the script cuts it off the pod's name or adds to it. Pods of a StatefulSet have no
 * other way to get different ids. Only these usual forms are replaced, and the rest of the script stays as it is.
 */
export function withOrdinal(script: string, pod: string, variables: readonly ContainerVariable[]): string {
  const ordinal = /-(\d+)$/.exec(pod)?.[1]
  if (ordinal === undefined) return script
  const known = variables.filter(({ isUnknown }) => !isUnknown)
  const names = new Set(["HOSTNAME", ...known.filter(({ value }) => value === pod).map(({ name }) => name)])
  const constants = new Map(known.map(({ name, value }) => [name, value]))
  const derived = new Map<string, string>()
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
      .replaceAll(command, (all) => use(namesPod(all) && cutting.test(all) ? ordinal : undefined, all))
      .replaceAll(reference, (all, braced?: string, sign?: string, prefix?: string, from?: string, plain?: string) => {
        const name = braced ?? plain ?? ""
        if (sign === undefined && from === undefined) return use(derived.get(name), all)
        const rest = prefix === undefined ? pod.slice(Number(from)) : withoutPrefix(pod, prefix, sign === "##")
        return use(names.has(name) && rest === ordinal ? ordinal : undefined, all)
      })
      .replaceAll(sum, (all, ...groups: (string | undefined)[]) => {
        const terms = (groups[0] ?? groups[1] ?? groups[2] ?? "")
          .split("+")
          .map((term) => term.replaceAll(/[\s${}"]/g, ""))
        const values = terms.map((term) => derived.get(term) ?? constants.get(term) ?? term)
        const isOfPod = isDerived || terms.some((term) => derived.has(term))
        const total = values.reduce((sofar, value) => sofar + Number(value), 0)
        return use(isOfPod && values.every((value) => /^\d+$/.test(value)) ? String(total) : undefined, all)
      })
    for (const [, name = "", value = ""] of text.matchAll(
      /(?<![\w.-])(\w+)="?(\d+|\$\(hostname(?: -s)?\)|`hostname(?: -s)?`)"?(?=[\s;&]|$)/g,
    )) {
      if (value.includes("hostname")) names.add(name)
      else (isDerived ? derived : constants).set(name, value)
    }
    return text
  }
  return withoutDetours(script)
    .split(/(?<=[\n;&])/)
    .map(rewrite)
    .join("")
}

function withoutPrefix(name: string, prefix: string, isLongest: boolean): string {
  if (!prefix.startsWith("*")) return name.startsWith(prefix) ? name.slice(prefix.length) : name
  const end = prefix.slice(1)
  return name.slice((isLongest ? name.lastIndexOf(end) : name.indexOf(end)) + end.length)
}

/** Charts read an id back from the disk where there is one, and replace a server's own address in a list. Neither changes the cluster. */
const withoutDetours = (script: string): string =>
  script
    .replaceAll(/^[ \t]*(?:export )?\w+_ID=.{1,200}(?:meta\.properties|\/myid).*$/gm, ":")
    .replaceAll(/\b(ZOO\w{0,10}_SERVERS)=`echo \$\1 \| sed [^`]{1,200}`/g, "$1=$$$1")

/** The id that a script writes into a file, after `withOrdinal`. */
export function findWrittenId(script: string): number | undefined {
  const found = [
    ...script.matchAll(/\b(?:broker|node)\\?\.id(?:=|" ")(\d+)\b|\becho "?(\d+)"? ?(?:>|\| tee) ?\S{0,200}myid/g),
  ].at(-1)
  return found && Number(found[1] ?? found[2])
}
