// Measures models that are written as a new user would, without `components`. BENCHMARKS.md has the method and the options.
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { formatNumber } from "../../../src/support/text.ts"
import { buildOurs } from "../build.ts"
import { machine, report } from "../report.ts"
import { markdown, median } from "../table.ts"
import { buildStateright, measure, type Search, searches } from "./searches.ts"

interface Row extends Search {
  /** CPU time, for each round. */
  readonly seconds: number[]
}

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "3" },
    only: { type: "string", multiple: true },
    small: { type: "boolean" },
    write: { type: "boolean" },
  },
})
const rounds = Number(values.rounds)
const scale = values.small ? "small" : "full"
if (!Number.isInteger(rounds) || rounds < 1) refuse(`--rounds needs a positive integer, found ${values.rounds}`)
if (values.write && (values.only || values.small))
  refuse("--write needs the whole table, so leave out --only and --small")

const rows: readonly Row[] = selectSearches().map((search) => ({ ...search, seconds: [] }))
const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"))
try {
  const dist = buildOurs(directory)
  for (let round = 1; round <= rounds; round += 1)
    for (const row of rows) {
      const seconds = measure(row, row.workload[scale], dist)
      row.seconds.push(seconds)
      console.error(`round ${round} of ${rounds}: ${nameOf(row)}: ${seconds.toFixed(2)} s`)
    }
} finally {
  rmSync(directory, { recursive: true, force: true })
}

const head = ["Model", "Checker", "Distinct states", "CPU seconds", "Range", "States a second", "Relative time"]
const table = markdown([head, ["---", "---", "--:", "--:", "--:", "--:", "---"], ...rows.map(cellsOf)])
report("own", [...table, "", machine].join("\n"), values.write)

function refuse(message: string): never {
  console.error(message)
  process.exit(64)
}

function nameOf({ workload, checker }: Search): string {
  return `${workload.name}, ${checker}`
}

function selectSearches(): readonly Search[] {
  const matches = (search: Search, part: string): boolean => nameOf(search).toLowerCase().includes(part.toLowerCase())
  const parts = values.only ?? [""]
  const unknown = parts.find((part) => !searches.some((search) => matches(search, part)))
  if (unknown !== undefined) refuse(`--only ${unknown} is in none of these names:\n${searches.map(nameOf).join("\n")}`)
  const wanted = searches.filter((search) => parts.some((part) => matches(search, part)))
  const withoutStateright = wanted.filter(({ checker }) => checker !== "Stateright")
  const missing = withoutStateright.length < wanted.length ? buildStateright() : null
  if (missing === null) return wanted
  console.error(`Stateright is not measured: ${missing}`)
  return withoutStateright
}

function cellsOf(row: Row): readonly string[] {
  const { states } = row.workload[scale]
  const seconds = median(row.seconds)
  const range = `${Math.min(...row.seconds).toFixed(2)} to ${Math.max(...row.seconds).toFixed(2)}`
  // A search can end within one tick of the clock.
  const rate = seconds > 0 ? formatNumber(Math.round(states / seconds)) : ""
  const ratios = rows
    .filter(
      (other) => other.workload === row.workload && row.beside?.includes(other.checker) && median(other.seconds) > 0,
    )
    .map((other) => `${(seconds / median(other.seconds)).toFixed(2)} × ${other.checker}`)
  return [row.workload.name, row.checker, formatNumber(states), seconds.toFixed(2), range, rate, ratios.join("; ")]
}
