import { spawn } from "node:child_process"
import { once } from "node:events"
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { afterAll, test } from "vitest"
import { bundledCommand } from "../../scripts/bundled-command.ts"
import { runFaultPlan } from "../../src/index.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { listen } from "../../src/wire/listen.ts"
import { installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"
import { applicationBugs, testApplicationBug } from "./application-bugs.ts"
import { type ClientBug, clientBugs, installClientProgram, showsBug } from "./client-bugs.ts"

const cwd = mkdtempSync(join(tmpdir(), "quorate-chaos-"))
afterAll(() => rmSync(cwd, { recursive: true }))

const start = (...args: string[]) => spawn(process.execPath, [bundledCommand(), "chaos", ...args], { cwd })

async function chaos(flags: string, ...command: string[]) {
  const child = start(...flags.split(" "), "--", ...command)
  const [out, err, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")])
  return { out, err, code }
}

const examples = {
  Node: ["--output=invoices", process.execPath, join(packageRoot, "examples/chaos/invoices.mjs")],
  Python: ["--seed=1", ...installProgram(libraries.librdkafka, join(packageRoot, "examples/chaos/shipping.py"))],
}

test.concurrent.for(Object.entries(examples))(
  "the example for %s fails, and its fixed version passes the saved faults",
  async ([name, [flag, ...command]], { expect }) => {
    const found = await chaos(
      `--input=orders ${flag} --fault=fail,kill --parallel=4 --json --junit=${name}.xml --html=${name}.html`,
      ...command,
      "<b>",
    )
    const { failure, saved } = JSON.parse(found.out)
    expect([found.code, failure.promise]).toEqual([1, "at-least-once"])
    expect(readFileSync(join(cwd, `${name}.xml`), "utf8")).toContain('failures="1"')
    expect(readFileSync(join(cwd, `${name}.html`), "utf8")).toContain(failure.says)
    expect(readFileSync(join(cwd, `${name}.html`), "utf8")).not.toContain("<b>")
    for (const argument of ["fixed", "cured"])
      expect(await chaos(`--replay=${saved} --runs=2`, ...command, argument)).toMatchObject({
        code: 0,
        out: expect.stringContaining("Faults injected"),
      })
  },
)

test.concurrent.for([
  ["faulty", { failure: { promise: "same-as-baseline" } }],
  ["fixed", { verdict: "passed" }],
] as const)("the %s counter restores from a compacted changelog", async ([argument, result], { expect }) => {
  const command = [...installProgram(libraries.librdkafka, join(packageRoot, "examples/chaos/counting.py")), argument]
  const plan = [
    { kind: "compact", at: "record", count: 12 },
    { kind: "kill", at: "Produce", count: 1 },
  ] as const
  const topics = { "counts-changelog": { partitions: 3, settings: { "cleanup.policy": "compact" } } }
  const run = await runFaultPlan(command, plan, {
    input: "orders",
    output: "counts",
    expect: "baseline",
    topics,
    timeout: 10,
  })
  expect(run).toMatchObject({ ...result, fired: plan })
})

test.concurrent.for([
  [["no-such-program"], /cannot start no-such-program/],
  [["echo", "$(touch made)\u001b[2J"], /ended before it connected.*\$\(touch made\)\\u001b/s],
  [["sleep", "60"], /never connected.*It printed nothing/s],
  [["false"], /exit code 1/],
] as const)("%j cannot be tested", async ([command, says], { expect }) => {
  expect(await chaos("--input=orders --start-timeout=3s", ...command)).toMatchObject({
    code: 64,
    err: expect.stringMatching(says),
  })
  expect(existsSync(join(cwd, "made"))).toBe(false)
})

test.concurrent.for(["SIGINT", "SIGKILL"] as const)(
  "no process outlives a command that ends by %s",
  async (signal, { expect }) => {
    let isGone = false
    const witness = await listen((socket) => {
      socket.resume().on("close", () => (isGone = true))
      child.kill(signal)
    })
    const grandchild = `process.on("SIGTERM", () => {}); net.connect(${witness.address.port}, "127.0.0.1")`
    const child = start("--input=orders", "--", "sh", "-c", '"$0" -e "$1" & wait', process.execPath, grandchild)
    await expect.poll(() => isGone, { timeout: 120_000 }).toBe(true)
    await witness.close()
  },
)

test.concurrent.for(["own-offset", "latest"])(
  "the bug %s is found, and its fixed version is not blamed",
  async (name, { expect }) => {
    const { failure, ...rest } = await testApplicationBug(name, false, { parallel: 4, faults: ["kill", "stop"] })
    expect(failure?.promise, JSON.stringify(rest)).toBe(applicationBugs[name]?.[1])
    expect((await testApplicationBug(name, true, { plan: failure?.plan, runs: 2 })).failure).toBeUndefined()
  },
)

test.concurrent("on a fixed port, a second instance waits for the restart of the first", async ({ expect }) => {
  const plan = (["stop", "second-instance"] as const).map((kind) => ({ kind, at: "record", count: 1 }))
  const options = { input: "orders", output: "invoices", port: 9792 }
  const command = [...installProgram(libraries.librdkafka, join(packageRoot, "conformance/chaos/mistakes.py")), "fixed"]
  expect(await runFaultPlan(command, plan, options)).toMatchObject({ verdict: "passed", fired: plan })
})

test.concurrent("transactions give exactly one output through kills and timeouts", async ({ expect }) => {
  const command = installClientProgram(
    { library: "confluent-kafka", program: "exactly-once.py" },
    libraries.librdkafka.version,
  )
  const plan = [
    { kind: "expire-transaction", at: "EndTxn", count: 2 },
    { kind: "kill", at: "Produce", count: 3 },
  ] as const
  expect(
    await runFaultPlan(command, plan, { input: "orders", output: "invoices", properties: ["exactly-once"] }),
  ).toMatchObject({ verdict: "passed", fired: plan })
})

test("only the faulty release of a client shows its bug", async ({ expect }) => {
  const bug = clientBugs["franz-go-1217"] as ClientBug
  const runs = await Promise.all(
    bug.versions
      .map((version) => installClientProgram(bug, version))
      .map((command) => runFaultPlan(command, [{ kind: "hold-followers", at: "Produce", count: 4 }], bug.options)),
  )
  expect(runs.map((run) => showsBug(bug, run))).toEqual([true, false])
})

test("a service that exits with code 0 when its port is taken is not blamed", async ({ expect }) => {
  const service = `net.createServer().on("error", () => process.exit(0)).listen(9799, "127.0.0.1", () => import(process.argv[1]))`
  const command = [process.execPath, "-e", service, join(packageRoot, "examples/chaos/invoices.mjs"), "fixed"]
  expect(await chaos("--input=orders --output=invoices --fault=move-leaders --runs=1", ...command)).toMatchObject({
    code: 0,
    out: expect.stringContaining("one at a time"),
  })
})
