// Measures models that are written as a new user would, without `components`. BENCHMARKS.md has the method and the options.
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { formatNumber } from "../../../src/support/text.ts"
import { buildOurs } from "../build.ts"
import { report } from "../report.ts"
import { markdown, median } from "../table.ts"
import { type Measurement, measure, type Search, searches } from "./searches.ts"

interface Row extends Search {
  /** One for each round. */
  readonly measured: Measurement[]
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
if (values.write && values.small) refuse("--write needs the full sizes, so leave out --small")

const rows: readonly Row[] = selectSearches().map((search) => ({ ...search, measured: [] }))
const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"))
try {
  const dist = buildOurs(directory)
  for (let round = 1; round <= rounds; round += 1)
    for (const row of rows.filter(({ isSlow }) => round === 1 || !isSlow)) {
      const one = measure(row, row.workload[scale], dist)
      row.measured.push(one)
      console.error(`round ${round} of ${rounds}: ${nameOf(row)}: ${one.cpuSeconds.toFixed(2)} s`)
    }
} finally {
  rmSync(directory, { recursive: true, force: true })
}

const head = [
  "Model",
  "Checker",
  "Distinct states",
  "CPU seconds",
  "Range",
  "States a second",
  "Bytes a state",
  "Relative time",
]
const table = markdown([head, ["---", "---", "--:", "--:", "--:", "--:", "--:", "---"], ...rows.map(cellsOf)])
report("own", table.join("\n"), values.write, withOldRows)

/** Keeps the rows of the searches that have not run. */
function withOldRows(old: string): string {
  const lines = [...table, ...old.split("\n")]
  const rowOf = ({ workload, checker }: Search) =>
    lines.find((line) => line.startsWith(`| ${workload.name} | ${checker} |`))
  return [...table.slice(0, 2), ...searches.flatMap((search) => rowOf(search) ?? [])].join("\n")
}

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
  return wanted.filter((search) => {
    if (search.isSlow && values.small) return false
    const missing = search.prepare?.() ?? null
    if (missing !== null) console.error(`${nameOf(search)} is not measured: ${missing}`)
    return missing === null
  })
}

function secondsOf({ measured }: Row): readonly number[] {
  return measured.map(({ cpuSeconds }) => cpuSeconds)
}

function cellsOf(row: Row): readonly string[] {
  const { states, bytesPerState } = row.measured[0] as Measurement
  const all = secondsOf(row)
  const seconds = median(all)
  const range = `${Math.min(...all).toFixed(2)} to ${Math.max(...all).toFixed(2)}`
  // A search can end within one tick of the clock.
  const rate = seconds > 0 ? formatNumber(Math.round(states / seconds)) : ""
  const bytes = bytesPerState === undefined ? "" : formatNumber(bytesPerState)
  const ratios = rows
    .filter((other) => other.workload === row.workload && row.beside?.includes(other.checker))
    .map((other) => ({ checker: other.checker, ratio: seconds / median(secondsOf(other)) }))
    .filter(({ ratio }) => Number.isFinite(ratio))
    .map(({ checker, ratio }) => `${ratio.toFixed(ratio < 0.1 ? 3 : 2)} × ${checker}`)
  return [
    row.workload.name,
    row.checker,
    formatNumber(states),
    seconds.toFixed(2),
    range,
    rate,
    bytes,
    ratios.join("; "),
  ]
}
