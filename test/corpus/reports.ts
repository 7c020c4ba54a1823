import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { parse } from "yaml"
import { systems } from "../../properties/systems.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { listFiles } from "../helpers/project-files.ts"
import { type Portion, selectPortion } from "../helpers/sample.ts"
import { quorate, toyDemonstration } from "../helpers/toy-io.ts"

interface Outcome {
  readonly check?: string
  readonly verdict: string
  readonly steps?: number
}

const folder = join(packageRoot, "spec/reports")

/** Each report, with each of its outcomes. A file with steps is a trace, and is replayed. */
const outcomes = listFiles("spec/reports", ".yaml").flatMap((file) => {
  const { steps, report } = parse(readFileSync(join(folder, file), "utf8"))
  return (report.outcomes as readonly Outcome[]).map((outcome) => ({
    ...outcome,
    command: steps === undefined ? "check" : "replay",
    file: `spec/reports/${file}`,
    options: outcome.check ?? "",
  }))
})

/** Checks the outcomes that the public reports in `spec/reports` state. */
export function testReports(portion: Portion): void {
  test.each(selectPortion(portion, outcomes, ({ file }) => file, 4))(
    "$command $file $options: $verdict",
    ({ command, file, options, verdict, steps }) => {
      const words = [command, join(packageRoot, file), "--json", ...options.split(" ").filter((word) => word !== "")]
      const { out, err } = quorate(packageRoot, words, {}, toyDemonstration, systems)
      expect(out, err).not.toBe("")
      const found = JSON.parse(out)
      expect(verdict === found.outcome ? found.outcome : found.verdict).toBe(verdict)
      if (steps !== undefined) expect((found.violations[0] ?? found.reached).length).toBe(steps)
    },
  )
}
