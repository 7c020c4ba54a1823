import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, expect, test } from "vitest"
import { describeShells, inShell, program } from "../../../test/helpers/processes.ts"

const printing = (...lines: readonly string[]): readonly string[] =>
  program(
    'import { newOutput } from "src/cli/process/output.ts"',
    "const { out, err, status, settle } = newOutput()",
    ...lines,
  )

/** More than a pipe holds. */
const many = "for (let line = 0; line < 50_000; line++) out('line ' + line)"

const folder = mkdtempSync(join(tmpdir(), "quorate-output-"))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

describeShells((shell) => {
  test("a reader that goes away does not change the exit code", () => {
    const command = printing(many, "err('done')", "process.exitCode = 3")
    const { out, err } = inShell(shell, '{ "$@"; echo "code $?" >&2; } | head -1', command)
    expect([out, err]).toEqual(["line 0\n", "done\ncode 3\n"])
  })

  test("nor does a reader of stderr that goes away", () => {
    const command = printing(
      "for (let line = 0; line < 50_000; line++) err('note')",
      "out('end')",
      "process.exitCode = 3",
    )
    const { out } = inShell(shell, '{ { "$@" 2>&1 >&3; echo "code $?" >&3; } | true; } 3>&1', command)
    expect(out).toBe("end\ncode 3\n")
  })

  test("once the exit code is settled and nobody reads, the program ends", () => {
    const command = printing("setInterval(() => out('more'), 1)", "settle(3)")
    expect(inShell(shell, '{ "$@"; echo "code $?" >&2; } | head -1', command).err).toBe("code 3\n")
  })

  test("a slow reader gets everything", () => {
    const { out } = inShell(shell, '"$@" | { sleep 1; cat; }', printing(many))
    expect(out.trimEnd().split("\n")).toHaveLength(50_000)
  })
})

test("results of which only a part fits on the disk are no success", () => {
  const file = join(folder, "part")
  const { code, err } = inShell("sh", `ulimit -f 1; "$@" > '${file}'`, printing("out('x'.repeat(100_000))"))
  expect(readFileSync(file).length).toBeGreaterThan(0)
  expect([code, err]).toEqual([
    74,
    expect.stringMatching(/^stdout: the results cannot be written there: .*\nMake room /),
  ])
})

const full = "/dev/full"
test.skipIf(!existsSync(full))(`a full disk (${full}) loses no exit code but that of lost results`, () => {
  const command = printing("err('note')", "out('result')", "process.exitCode = 3")
  expect(inShell("sh", `"$@" 2> ${full}`, command)).toMatchObject({ code: 3, out: "result\n" })
  expect(inShell("sh", `"$@" > ${full}`, command)).toMatchObject({ code: 74, err: expect.stringContaining("ENOSPC") })
})

test("progress is one line of the terminal that shows it, however wide that is now", () => {
  const command = printing(
    ...["process.stderr.columns = 8", "status('… 1 s: 10 states')"],
    ...["process.stderr.columns = 12", "status('… 2 s: 20 states')"],
    ...["err('note')", "out('result')", "status('end')"],
  )
  const start = "\r\u001b[K"
  const { out, err } = inShell("sh", '"$@"', command)
  expect([out, err.split(start)]).toEqual(["result\n", ["", "… 1 s: ", "… 2 s: 20 s", "note\n", "end", ""]])
})
