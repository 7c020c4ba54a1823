import { spawnSync } from "node:child_process"
import { constants } from "node:os"
import { pathToFileURL } from "node:url"
import { describe } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { compiled } from "../setup/compiled.ts"
import type { CommandResult } from "./toy-io.ts"

/** A program of a few lines. It imports modules by their paths from the root of the project. */
export const program = (...lines: readonly string[]): readonly string[] => [
  ...[process.execPath, "--input-type=module", "--eval"],
  lines.join("\n").replaceAll(/(?<=from ")[^"]*\.ts/g, (path) => pathToFileURL(compiled(path)).href),
]

/** Runs a line of a shell, in which `"$@"` is a program. */
export function inShell(shell: string, line: string, command: readonly string[]): CommandResult {
  const { status, stdout, stderr } = spawnSync(shell, ["-c", line, shell, ...command], {
    cwd: packageRoot,
    encoding: "utf8",
  })
  return { code: status ?? -1, out: stdout, err: stderr }
}

/** The exit code as a shell shows it. */
export const exitCodeOf = (code: number | null, signal: NodeJS.Signals | null): number =>
  code ?? 128 + (signal === null ? 0 : constants.signals[signal])

/** Tests for each usual shell. Those of a shell that this machine does not have are skipped, and the title says why. */
export function describeShells(tests: (shell: string) => void): void {
  for (const shell of ["sh", "bash"]) {
    const isMissing = spawnSync(shell, ["-c", "exit 0"]).status !== 0
    describe.skipIf(isMissing)(`in ${shell}${isMissing ? ", which this machine does not have" : ""}`, () =>
      tests(shell),
    )
  }
}
