import { spawn } from "node:child_process"
import { describe, expect, test } from "vitest"
import { bundledCommand } from "../../scripts/bundled-command.ts"
import { posixTest } from "../../test/helpers/posix.ts"
import { type CommandResult, fileIn, toyRoot } from "../../test/helpers/toy-io.ts"
import { packageRoot } from "../support/package-root.ts"

interface Circumstances {
  /** Sent when the program says its first note. */
  readonly signal?: NodeJS.Signals
  /** A script that each thread runs first. */
  readonly before?: string
}

/** Runs the program as a process of its own. */
function run(argv: readonly string[], { signal, before }: Circumstances = {}): Promise<CommandResult> {
  const first = before === undefined ? [] : ["--require", fileIn(toyRoot(), "before.cjs", before)]
  const child = spawn(process.execPath, [...first, bundledCommand(), ...argv], {
    cwd: packageRoot,
  })
  let out = ""
  let err = ""
  let isSent = signal === undefined
  child.stdout.on("data", (data: Buffer) => {
    out += data.toString()
  })
  child.stderr.on("data", (data: Buffer) => {
    err += data.toString()
    if (!isSent && err.includes("note: ")) isSent = child.kill(signal)
  })
  return new Promise((done) => child.on("close", (code) => done({ code: code ?? -1, out, err })))
}

test("the program prints results to stdout, errors to stderr, and gives the exit code", async () => {
  expect(await run(["quorum", "3", "--json"])).toMatchObject({
    code: 0,
    out: expect.stringContaining('"quorum": 2'),
    err: "",
  })
  expect(await run(["quorm"])).toMatchObject({
    code: 64,
    out: "",
    err: expect.stringContaining("did you mean quorum?"),
  })
})

posixTest("Ctrl-C while the engine is busy gives the report so far, as one document, and exit code 130", async () => {
  const file = fileIn(toyRoot(), "long.yaml", "model: zookeeper\nabout: Longer than anybody waits.\n")
  // The note about workers is the first that is printed, just before the first run.
  const result = await run(["check", file, "--runs", "10000000", "--workers", "2", "--verbose", "--json"], {
    signal: "SIGINT",
  })
  expect(result.code).toBe(130)
  expect(JSON.parse(result.out)).toMatchObject({ model: "zookeeper", bounds: expect.any(Array) })
})

describe("a bug is no verdict", () => {
  const later = [
    'if (require("node:worker_threads").isMainThread)',
    'process.on("newListener", (event) => event === "uncaughtException" && setImmediate(fail))',
  ].join(" ")

  test.each([
    {
      where: "an error in the main thread",
      before: `const fail = () => { throw new Error("spoilt") }\n${later}`,
      message: "spoilt",
    },
    {
      where: "a promise that is rejected there",
      before: `const fail = () => Promise.reject(new Error("spoilt"))\n${later}`,
      message: "spoilt",
    },
    {
      where: "a command that ends without a result",
      before: 'if (require("node:worker_threads").workerData?.argv) process.exit(0)',
      message: "the command ended without a result (0)",
    },
  ])("$where", async ({ before, message }) => {
    const { code, out, err } = await run(["quorum", "3", "--json"], { before })
    expect([code, err]).toEqual([70, expect.stringContaining(`quorate has a bug: ${message}\n`)])
    expect(JSON.parse(out)).toEqual({ error: { code: "BUG", message } })
  })
})
