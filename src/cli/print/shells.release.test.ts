import { spawn } from "node:child_process"
import { chmodSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { describeShells, exitCodeOf, inShell } from "../../../test/helpers/processes.ts"
import { type CommandResult, fileIn, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

const program = [process.execPath, bundledCommand()]

/** A project in which `npx quorate` and `npm run quorate` start the program, and which has a scenario that takes forever. */
const project = toyRoot()
const bin = "node_modules/.bin/quorate"
fileIn(project, "package.json", '{ "private": true, "scripts": { "quorate": "true && quorate" } }')
fileIn(project, "long.yaml", "model: zookeeper\nabout: Longer than anybody waits.\nrun: { runs: 100000000 }\n")
const command = program.map((word) => `'${word}'`).join(" ")
chmodSync(
  fileIn(project, bin, `#!/bin/sh\nfile=$PWD/long.yaml\ncd '${packageRoot}' && exec ${command} check "$file" "$@"\n`),
  0o755,
)

/** Starts a command as a terminal does, and sends a signal to all its processes when the check has begun. */
function interrupted(argv: readonly string[], signal: NodeJS.Signals, shell = "sh"): Promise<CommandResult> {
  const [first = "", ...rest] = argv
  const env = { ...process.env, npm_config_script_shell: shell }
  const child = spawn(first, rest, { cwd: project, detached: true, env })
  let out = ""
  let err = ""
  let isSent = false
  child.stdout.on("data", (data: Buffer) => {
    out += data.toString()
  })
  child.stderr.on("data", (data: Buffer) => {
    err += data.toString()
    if (isSent || !err.includes("note: ") || child.pid === undefined) return
    isSent = process.kill(-child.pid, signal)
  })
  return new Promise((done) => child.on("close", (code, by) => done({ code: exitCodeOf(code, by), out, err })))
}

/** The note about workers, which the signal waits for, is the first that is printed. */
const options = ["--workers", "2", "--verbose", "--json", "--budget", "30m"]

const report = { model: "zookeeper", verdict: "undecided", bounds: [{ bound: "interrupted" }] }

test.each([
  { signal: "SIGTERM", code: 143 },
  { signal: "SIGHUP", code: 129 },
] as const)("$signal gives the report so far, and exit code $code", async ({ signal, code }) => {
  const result = await interrupted([join(project, bin), ...options], signal)
  expect([result.code, result.err]).toEqual([code, expect.stringContaining(`stopping, because of ${signal}\n`)])
  expect(JSON.parse(result.out)).toMatchObject(report)
})

describeShells((shell) => {
  test("check … | head -1 keeps the exit code of the verdict", () => {
    const { out, err } = inShell(shell, '{ "$@"; echo "code $?" >&2; } | head -1', [...program, "check", "kip-101"])
    expect([out, err]).toEqual(["✗ violated: spec/scenarios/kip-101.yaml\n", "code 1\n"])
  })

  test.each([
    { by: "npx", argv: ["npx", "--no-install", "quorate"] },
    { by: "npm run", argv: ["npm", "run", "-s", "quorate", "--"] },
  ])("one Ctrl-C under $by gives the report so far", async ({ argv }) => {
    const result = await interrupted([...argv, ...options], "SIGINT", shell)
    expect([result.code, result.err]).toEqual([130, expect.stringContaining("stopping; Ctrl-C again ends at once\n")])
    expect(JSON.parse(result.out)).toMatchObject(report)
  })
})
