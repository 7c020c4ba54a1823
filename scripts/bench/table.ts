/** What was measured of one way to search or to walk. */
export interface BenchmarkRow {
  readonly workload: string
  readonly tool: string
  readonly variant: string
  /** Of each run. */
  readonly seconds: readonly number[]
  /** Null where the tool does not count distinct states. */
  readonly states: number | null
  /** Of random runs, else 0. */
  readonly steps: number
  readonly bytesPerState: number | null
}

export const median = (numbers: readonly number[]): number =>
  numbers.toSorted((a, b) => a - b)[numbers.length >> 1] ?? 0

const text = (seconds: number): string => seconds.toFixed(seconds < 0.1 ? 4 : 2)

const grouped = (number: number): string => String(Math.round(number)).replaceAll(/\B(?=(\d{3})+$)/g, ",")

export const markdown = (rows: readonly (readonly string[])[]): readonly string[] =>
  rows.map((cells) => `| ${cells.join(" | ")} |`)

/** The rows as Markdown, ordered by workload. */
export function table(rows: readonly BenchmarkRow[]): readonly string[] {
  const head = ["Workload", "Checker", "Seconds", "Range", "Distinct states", "Per second", "Bytes per state"]
  const workloads = [...new Set(rows.map(({ workload }) => workload))]
  const body = workloads.flatMap((workload) => rows.filter((row) => row.workload === workload).map(line))
  return markdown([head, ["---", "---", "--:", "--:", "--:", "--:", "--:"], ...body])
}

function line(row: BenchmarkRow): readonly string[] {
  const { workload, tool, variant, seconds, states, steps, bytesPerState } = row
  return [
    workload,
    `${tool}, ${variant}`,
    text(median(seconds)),
    `${text(Math.min(...seconds))} to ${text(Math.max(...seconds))}`,
    states === null ? "" : grouped(states),
    states === null || steps > 0
      ? `${grouped(steps / median(seconds))} steps`
      : `${grouped(states / median(seconds))} states`,
    bytesPerState === null ? "" : String(bytesPerState),
  ]
}

const workloadOf = (line: string): string | undefined => /^\| (.*?) \|/.exec(line)?.[1]

/** Replaces the rows of an old table that have a workload of the new one. */
export function withRowsOf(old: string, [head = "", rule = "", ...rows]: readonly string[]): string {
  const measured = new Set(rows.map(workloadOf))
  const oldRows = old
    .split("\n")
    .filter((row) => row.startsWith("|"))
    .slice(2)
  return [head, rule, ...oldRows.filter((row) => !measured.has(workloadOf(row))), ...rows].join("\n")
}
