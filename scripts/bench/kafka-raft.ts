/*
 * `npm run bench -- kafka-raft [--static] [--runs N] [--seed N] [--rounds N] [--write] [-- OTHER ADAPTER…]`
 * records the requests of a check, and measures the CPU time that the adapter needs for them.
 * Another adapter, such as that of an earlier commit, gets the same requests in the same rounds.
 */
import { spawnSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { buildAdapter, exampleFolder, javaCommand } from "../../examples/kafka-raft/build.ts"
import { formatNumber } from "../../src/support/text.ts"
import { buildOurs } from "./build.ts"
import { report } from "./report.ts"
import { markdown, median } from "./table.ts"

interface AdapterRequest {
  readonly op: string
  readonly cluster?: number
  readonly steps?: readonly unknown[]
}

interface AdapterResponse {
  readonly failure?: string
  readonly result?: readonly ({ readonly sent?: readonly unknown[] } | null)[]
}

const { values, positionals: otherAdapter } = parseArgs({
  allowPositionals: true,
  options: {
    static: { type: "boolean", default: false },
    runs: { type: "string", default: "100" },
    seed: { type: "string", default: "1" },
    rounds: { type: "string", default: "3" },
    write: { type: "boolean", default: false },
  },
})
const adapter = [...javaCommand(buildAdapter()), ...(values.static ? ["--static"] : [])]
const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"))
const [requestFile, outputFile] = [join(folder, "requests"), join(folder, "output")]

try {
  const checkSeconds = recordCheck()
  const recorded = readLines<AdapterRequest>(requestFile)
  const requests = otherAdapter.length > 0 ? keepSameSteps(recorded) : recorded
  writeFileSync(requestFile, requests.map((request) => `${JSON.stringify(request)}\n`).join(""))
  const rounds = Array.from({ length: Number(values.rounds) }, () => ({
    ours: measure(adapter, requestFile),
    other: otherAdapter.length > 0 ? measure(otherAdapter, requestFile) : 0,
  }))
  const rows = [
    [`Check of a ${values.static ? "static" : "dynamic"} quorum`, "Steps", "CPU seconds", "Steps a CPU second"],
    ["---", "--:", "--:", "--:"],
    toRow("Quorate and the adapter", recorded, checkSeconds),
    toRow("The adapter alone", requests, median(rounds.map(({ ours }) => ours))),
  ]
  report("kafka-raft", markdown(rows).join("\n"), values.write)
  if (otherAdapter.length > 0) {
    const ratios = rounds.map(({ ours, other }) => other / ours)
    console.log(markdown([toRow("The other adapter", requests, median(rounds.map(({ other }) => other)))]).join())
    console.log(
      `It takes ${median(ratios).toFixed(2)} times as long (${ratios.map((one) => one.toFixed(2)).join(", ")}).`,
    )
  }
} finally {
  rmSync(folder, { recursive: true, force: true })
}

/** Writes the requests of a check to `requestFile`, and returns its CPU seconds. */
function recordCheck(): number {
  const quorate = [process.execPath, join(buildOurs(folder), "src/cli/bin.js")]
  const options = ["--runs", values.runs, "--seed", values.seed, "--known", join(exampleFolder, "known")]
  const recorder = ["sh", "-c", 'tee "$0" | "$@"', requestFile, ...adapter]
  return measure([...quorate, "test", "--adapter", ...options, "--", ...recorder], "/dev/null")
}

/** Returns the CPU seconds of a command and its children, and leaves its output in `outputFile`. */
function measure(command: readonly string[], inputFile: string): number {
  const script = 'input=$1 output=$2; shift 2; "$@" <"$input" >"$output" && times'
  const { status, stdout, stderr } = spawnSync("sh", ["-c", script, "sh", inputFile, outputFile, ...command], {
    encoding: "utf8",
    maxBuffer: Number.POSITIVE_INFINITY,
  })
  const printed = (): string => (readFileSync(outputFile, "utf8") + stderr).slice(-4000)
  if (status !== 0) throw new Error(`${command.join(" ")} ended with ${status}:\n${printed()}`)
  const times = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)]
  return times.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0)
}

/** A request names messages that were sent before. So each run ends before the two adapters first send other ones. */
function keepSameSteps(requests: readonly AdapterRequest[]): readonly AdapterRequest[] {
  const [ours, others] = [listSent(adapter), listSent(otherAdapter)]
  const differing = new Set<number | undefined>()
  return requests.filter(({ op, cluster }, index) => {
    if (op === "start") differing.delete(cluster)
    if (op === "steps" && ours[index] !== others[index]) differing.add(cluster)
    return !differing.has(cluster)
  })
}

function listSent(command: readonly string[]): readonly string[] {
  measure(command, requestFile)
  return readLines<AdapterResponse>(outputFile).map(({ result, failure }) =>
    Array.isArray(result) ? JSON.stringify(result.map((output) => output?.sent ?? [])) : typeof failure,
  )
}

function readLines<Line>(file: string): readonly Line[] {
  const lines = readFileSync(file, "utf8").trimEnd().split("\n")
  return lines.map((line) => JSON.parse(line))
}

function toRow(name: string, requests: readonly AdapterRequest[], seconds: number): readonly string[] {
  const steps = requests.reduce((sum, request) => sum + (request.steps?.length ?? 0), 0)
  return [name, formatNumber(steps), seconds.toFixed(1), formatNumber(100 * Math.round(steps / seconds / 100))]
}
