import { spawn } from "node:child_process"
import { once } from "node:events"
import { readFileSync } from "node:fs"
import { describe, expect, onTestFinished, test } from "vitest"
import { DescendantTracker, hasProcessTable, listNewerProcesses } from "../../../src/support/processes/descendants.ts"
import { startOrphanGuard } from "../../../src/support/processes/orphan-guard.ts"
import { startGroup } from "../../../src/support/processes/process-group.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { until } from "../../../test/helpers/time.ts"
import { runFaultPlan } from "../library.ts"

const daemon = "setsid sh -c 'echo $$; exec sleep 900 >&- 2>&-'"
const isRunning = (id: unknown): boolean => listNewerProcesses().some(({ pid }) => pid === Number(id))
const expectEnd = (id: unknown) => expect.poll(() => isRunning(id), { timeout: 120_000 }).toBe(false)

async function start(script: string) {
  const lines: string[] = []
  const group = startGroup(["sh", "-c", script], { env: process.env, onOut: (line) => lines.push(line), onErr() {} })
  onTestFinished(group.kill)
  await until(() => lines.length > 0)
  return { ...group, lines }
}

describe.runIf(hasProcessTable)("daemons", () => {
  test.each([`(${daemon} &); sleep 900`, `env -i ${daemon} & wait`])(
    "end only with their own instance: %s",
    async (script) => {
      const killed = await start(script)
      const other = await start(script)
      killed.kill()
      await expectEnd(killed.lines[0])
      expect(isRunning(other.lines[0])).toBe(true)
    },
  )

  test("finish a graceful shutdown", async () => {
    const group = await start(
      `setsid sh -c 'trap "sleep 0.2; echo flushed; exit" TERM; echo ready; while :; do sleep 0.1; done' & wait`,
    )
    group.signal("SIGTERM")
    await group.ended
    expect(group.lines).toEqual(["ready", "flushed"])
  })

  test("of --before-run serve the application, and end with the check", async () => {
    const file = temporaryFile("pid", "")
    const options = { input: "orders", restart: "never", beforeRun: `echo $(${daemon} &) > '${file}'` } as const
    const command = ["sh", "-c", 'grep -q QUORATE "/proc/$(cat "$0")/environ" && exit 7', file]
    await expect(runFaultPlan(command, [], options)).rejects.toThrow("exit code 7")
    await expectEnd(readFileSync(file, "utf8"))
  })

  test("are killed by the guard when its input ends", async () => {
    const { env, marker } = new DescendantTracker()
    const child = spawn("sh", ["-c", "echo; read line"], { env: { ...process.env, ...env }, detached: true })
    const exit = once(child, "exit")
    await once(child.stdout, "data")
    await startOrphanGuard("", marker).close()
    child.stdin.destroy()
    expect(await exit).toEqual([null, "SIGKILL"])
  })
})
