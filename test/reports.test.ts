import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { parse } from "yaml"
import { systems } from "../properties/systems.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { listFiles } from "./project-files.ts"
import { isThorough } from "./thorough.ts"
import { quorate, toyDemonstration } from "./toy-io.ts"

interface Outcome {
  readonly check?: string
  readonly verdict: string
  readonly steps?: number
}

const folder = join(packageRoot, "spec/reports")

/** The reports that `npm test` checks: searches and replays that end quickly. */
const quick = [
  "acks-1-planned",
  "ephemeral-node-gone",
  "leader-cannot-log",
  "new-broker-id",
  "restarted-too-soon",
  "two-servers",
]
const files = isThorough ? listFiles("spec/reports", ".yaml") : quick.map((name) => `${name}.yaml`)

/** Each report, with each of its outcomes. A file with steps is a trace, and is replayed. */
const outcomes = files.flatMap((file) => {
  const { steps, report } = parse(readFileSync(join(folder, file), "utf8"))
  return (report.outcomes as readonly Outcome[]).map((outcome) => ({
    ...outcome,
    command: steps === undefined ? "check" : "replay",
    file: `spec/reports/${file}`,
    options: outcome.check ?? "",
  }))
})

test.each(outcomes)("$command $file $options: $verdict", ({ command, file, options, verdict, steps }) => {
  const words = [command, join(packageRoot, file), "--json", ...options.split(" ").filter((word) => word !== "")]
  const { out, err } = quorate(packageRoot, words, {}, toyDemonstration, systems)
  expect(out, err).not.toBe("")
  const found = JSON.parse(out)
  expect(found.verdict).toBe(verdict)
  if (steps !== undefined) expect((found.violation ?? found.reached).length).toBe(steps)
})
