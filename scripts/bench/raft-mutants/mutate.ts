// Plants mutants in the source of a Go or Rust library. All are compiled at once, and the variable MUTANT switches one on.
// Both libraries are formatted by their language's tool, so a pattern for a whole line finds a condition or a statement.

import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { invariant } from "../../../src/support/errors.ts"

export interface RaftMutant {
  /** Such as `raft.go:120:never`: the file, the line and the operator. */
  readonly id: string
  readonly library: string
}

const condition = /^(\s*(?:\} else )?if )((?!.*(?:\blet\b|:=))[^;]+)( \{)$/
const statement = /^\s*(?:self|r|pr|l|u|p)\.[^{}]*(?: [-+]?= [^{}]*[\w)\]]|\)|\+\+);?$/

const otherBounds: Readonly<Record<string, string>> = { " < ": " <= ", " <= ": " < ", " > ": " >= ", " >= ": " > " }

/** By operator: the condition that takes the place of the library's. One that changes nothing is no mutant. */
const conditions: Readonly<Record<string, (old: string) => string>> = {
  never: () => "false",
  always: () => "true",
  bound: (old) => old.replace(/ [<>]=? /, (comparison) => otherBounds[comparison] as string),
  left: (old) => old.replace(/ (&&|\|\|) [^&|()]*(\([^&|()]*\)[^&|()]*)*$/, ""),
}

/** The line with a mutant that is switched on by `isOn`. Undefined if the operator does not fit it. */
function mutateLine(line: string, operator: string, isOn: string): string | undefined {
  if (operator === "drop") return statement.test(line) ? `if !${isOn} { ${line.trim()} }` : undefined
  const [, before, old, after] = condition.exec(line) ?? []
  const changed = old === undefined ? undefined : conditions[operator]?.(old)
  if (changed === old) return undefined
  return `${before}(${isOn} && (${changed})) || (!${isOn} && (${old}))${after}`
}

const switches = {
  go: {
    isOn: (id: string): string => `(mutant == "${id}")`,
    declare: (source: string, file: string): string => {
      const [name] = /^package \w+/m.exec(source) ?? []
      writeFileSync(join(file, "../mutant.go"), `${name}\nimport "os"\nvar mutant = os.Getenv("MUTANT")\n`)
      return source
    },
  },
  rs: {
    isOn: (id: string): string => `(*MUTANT == "${id}")`,
    declare: (source: string): string =>
      `${source}\nstatic MUTANT: std::sync::LazyLock<String> = std::sync::LazyLock::new(|| std::env::var("MUTANT").unwrap_or_default());\n`,
  },
} as const

/** Changes the copy of a library in `folder`. No two mutants may share a line. */
export function plantMutants(folder: string, mutants: readonly RaftMutant[]): void {
  for (const [name, own] of Map.groupBy(mutants, ({ id }) => id.replace(/:.*/, ""))) {
    const file = join(folder, name)
    const { isOn, declare } = switches[name.endsWith(".go") ? "go" : "rs"]
    const lines = readFileSync(file, "utf8").split("\n")
    for (const { id } of own) {
      const [, number, operator = ""] = id.split(":")
      const at = Number(number) - 1
      const mutated = mutateLine(lines[at] ?? "", operator, isOn(id))
      invariant(mutated !== undefined, `the mutant ${id} fits its line`)
      lines[at] = mutated
    }
    writeFileSync(file, declare(lines.join("\n"), file))
  }
}
