import { spawnSync } from "node:child_process"
import { expect, test } from "vitest"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { fileIn, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

const megabytes = 512

/** Loaded by every thread: sets the limit that a container would have, and reports the most memory that the process used. */
const preload = fileIn(
  toyRoot(),
  "limit.cjs",
  `
process.constrainedMemory = () => ${megabytes} * 2 ** 20
if (require("node:worker_threads").isMainThread)
  process.on("exit", () => require("node:fs").writeSync(2, "used " + process.resourceUsage().maxRSS + " KB\\n"))
`,
)

test.each([
  { words: [], code: 0, result: { verdict: "passed" } },
  { words: ["--engine", "exhaustive"], code: 2, result: { verdict: "undecided", bounds: [{ bound: "memory" }] } },
  {
    words: ["--engine", "exhaustive", "--workers", "2"],
    code: 2,
    result: { verdict: "undecided", bounds: [{ bound: "memory" }] },
  },
])("with 512 MB, the default scenario is checked within them ($words)", ({ words, code, result }) => {
  const argv = [bundledCommand(), "check", ...words, "--json"]
  const env = { ...process.env, NODE_OPTIONS: `--require ${preload}` }
  const { status, stdout, stderr } = spawnSync(process.execPath, argv, { cwd: packageRoot, encoding: "utf8", env })
  expect([status, JSON.parse(stdout)]).toMatchObject([code, result])
  expect(Number(/used (\d+) KB/.exec(stderr)?.[1])).toBeLessThan(megabytes * 1024)
})
