import { expect } from "vitest"
import { posixTest } from "../../../test/helpers/posix.ts"
import { inShell, program } from "../../../test/helpers/processes.ts"

/** A program that gets two signals, so many milliseconds apart by its own clock. If it survives the second, its exit code is 3. */
const signalled = (first: NodeJS.Signals, later: NodeJS.Signals, after: number) =>
  inShell(
    "sh",
    '"$@"',
    program(
      'import { onStopSignal } from "src/cli/process/stop-signals.ts"',
      "performance.now = () => 0",
      "onStopSignal((signal) => {",
      "  console.log(signal)",
      `  performance.now = () => ${after}`,
      `  process.on("${later}", () => process.exit(3))`,
      `  process.kill(process.pid, "${later}")`,
      "})",
      `process.kill(process.pid, "${first}")`,
      "setInterval(() => undefined, 1000)",
    ),
  )

posixTest.each([
  // As under npm.
  { first: "SIGINT", later: "SIGINT", after: 1, code: 3 },
  { first: "SIGINT", later: "SIGINT", after: 600, code: 130 },
  { first: "SIGHUP", later: "SIGTERM", after: 600, code: 143 },
  { first: "SIGHUP", later: "SIGHUP", after: 600, code: 3 },
] as const)("$first, and $later after $after ms, give exit code $code", ({ first, later, after, code }) => {
  expect(signalled(first, later, after)).toEqual({ code, out: `${first}\n`, err: "" })
})
