import { spawnSync } from "node:child_process"
import { expect, test } from "vitest"
import { bundledCommand } from "../../scripts/bundled-command.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { compiled } from "../setup/compiled.ts"

/** Commands that use threads, every engine and every kind of file. */
const commands = [
  "check default --runs 60 --workers 2 --json",
  "check published/kip-320 --max-states 30000 --workers 2 --json",
  "check smallest --depth 5 --json",
  "replay traces/bugs/KIP-101.yaml --json",
  "judge examples/lost-record.ndjson --json",
]

/** What a command prints, except for times and for figures that depend on timing. */
function outputOf(command: string, program = bundledCommand()): readonly unknown[] {
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...command.split(" ")], {
    cwd: packageRoot,
    encoding: "utf8",
    env: { ...process.env, NODE_OPTIONS: "" },
  })
  // Each thread learns the states that it happens to take, so the memory of several threads varies.
  const hasThreads = command.includes("--workers")
  const varying = ["seconds", "learned", ...(hasThreads ? ["bytesPerState"] : [])]
  const steady = (key: string, value: unknown): unknown => (varying.includes(key) ? undefined : value)
  const text = stderr.replace(/^….*\n/gm, "").replace(/[\d.,]+ (s\b|%|bytes per state)/g, "")
  return [status, text, JSON.stringify(JSON.parse(stdout, steady))]
}

test("Node runs the sources, in a thread too", () => {
  const command = "judge examples/lost-record.ndjson --json"
  expect(outputOf(command, "tools/bin.ts")).toEqual(outputOf(command))
})

test.each(commands)("the built program prints the same as the single modules: %s", (command) => {
  expect(outputOf(command)).toEqual(outputOf(command, compiled("tools/bin.ts")))
})
