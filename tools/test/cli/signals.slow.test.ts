import { spawn } from "node:child_process"
import { once } from "node:events"
import { text } from "node:stream/consumers"
import { expect, onTestFinished, test } from "vitest"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { hasProcessTable, listNewerProcesses } from "../../../src/support/processes/descendants.ts"
import { startFakeZooKeeper } from "../../../test/helpers/fake-zookeeper/index.ts"
import { exitCodeOf } from "../../../test/helpers/processes.ts"
import { until } from "../../../test/helpers/time.ts"

test.each([
  ["SIGINT", 130],
  ["SIGTERM", 143],
] as const)("after %s the program removes its nodes, reports, and exits with %i", async (signal, code) => {
  const server = await startFakeZooKeeper()
  onTestFinished(server.close)
  const child = spawn(process.execPath, [bundledCommand(), "test", server.url, "--budget", "10m", "--json"])
  const out = text(child.stdout)
  const closed = once(child, "close")
  await until(() => server.paths().length > 2)
  child.kill(signal)
  expect(await closed).toEqual([code, null])
  expect(JSON.parse(await out)).toMatchObject({ verdict: "undecided", stoppedBy: "interrupt", leftovers: [] })
  expect(server.paths()).toEqual([])
})

test("a command that does not look for signals ends too, even while it waits for its input", async () => {
  const child = spawn(process.execPath, [bundledCommand(), "survive", "-"])
  const closed = once(child, "close")
  // This is more than a pipe holds, so the command is reading by then.
  await new Promise((resolve) => child.stdin.write("#".repeat(2 ** 20), resolve))
  child.kill("SIGTERM")
  const [code, signal] = await closed
  expect(exitCodeOf(code, signal)).toBe(143)
})

test.runIf(hasProcessTable)("an adapter's daemon ends even if the command is killed", async () => {
  const adapter = "setsid sh -c 'echo $$ >&2; exec sleep 900' & wait"
  const child = spawn(process.execPath, [bundledCommand(), "test", "--adapter", "--verbose", "--", "sh", "-c", adapter])
  const daemon = Number(String(await once(child.stderr, "data")))
  const isRunning = (): boolean => listNewerProcesses().some(({ pid }) => pid === daemon)
  expect(isRunning()).toBe(true)
  child.kill("SIGKILL")
  await until(() => !isRunning())
})
