import { execFileSync } from "node:child_process"
import { expect, test } from "vitest"
import { program } from "../../../test/helpers/processes.ts"

test("results are as wide as stdout, whose terminal may be narrow, resized, or without a known width", () => {
  const lines = [
    'import { terminal } from "src/cli/process/terminal.ts"',
    "const { stdout } = process",
    "const width = () => new Int32Array(terminal().width)[0]",
    "const widths = [width()]",
    "stdout.isTTY = true",
    "for (const columns of [30, 0, 500]) { stdout.columns = columns; widths.push(width()) }",
    "const shared = new Int32Array(terminal().width)",
    "stdout.columns = 72",
    "stdout.emit('resize')",
    "console.log(JSON.stringify([...widths, shared[0]]))",
  ]
  const [node = "", ...args] = program(...lines)
  expect(JSON.parse(execFileSync(node, args, { encoding: "utf8" }))).toEqual([120, 30, 80, 140, 72])
})
