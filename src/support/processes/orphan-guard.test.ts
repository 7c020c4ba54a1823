import { spawn } from "node:child_process"
import { once } from "node:events"
import { existsSync, mkdtempSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect } from "vitest"
import { posixTest } from "../../../test/helpers/posix.ts"
import { startOrphanGuard } from "./orphan-guard.ts"

posixTest("the guard kills only the processes and groups of its last list, and removes the folder", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate guard-"))
  const start = () => spawn("sleep", ["600"], { detached: true })
  const group = start()
  const single = start()
  const unlisted = start()
  const signals = [group, single, unlisted].map(async (child) => (await once(child, "exit"))[1])

  const guard = startOrphanGuard(folder)
  guard.watch([Number(unlisted.pid)])
  guard.watch([-Number(group.pid), Number(single.pid)])
  await guard.close()
  unlisted.kill("SIGTERM")

  expect(await Promise.all(signals)).toEqual(["SIGKILL", "SIGKILL", "SIGTERM"])
  expect(existsSync(folder)).toBe(false)
})
