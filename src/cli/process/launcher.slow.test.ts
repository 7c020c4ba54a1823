import { spawn } from "node:child_process"
import { once } from "node:events"
import { text } from "node:stream/consumers"
import { setTimeout as sleep } from "node:timers/promises"
import { expect, test } from "vitest"
import { appProject } from "../../../test/helpers/chaos/app-project.ts"

const serve = "quorate serve --port 0 --http 0 --json"

test.each(["SIGTERM", "SIGKILL"] as const)("%s to npx alone stops the cluster", async (signal) => {
  const npx = spawn("npx", ["--no", ...serve.split(" ")], { cwd: appProject() })
  const { httpUrl } = JSON.parse(`${await once(npx.stdout, "data")}`)
  await sleep(500)
  expect((await fetch(`${httpUrl}/status`)).ok).toBe(true)
  npx.kill(signal)
  // The pipe closes when the last process that has it is gone.
  await text(npx.stderr)
  await expect(fetch(`${httpUrl}/status`)).rejects.toThrow()
})

test("a cluster that an npm script starts in the background outlives npm", async ({ onTestFinished }) => {
  const npm = spawn("npm", ["run", "-s", "up"], { cwd: appProject({ up: `${serve} &` }), detached: true })
  onTestFinished(() => void process.kill(-Number(npm.pid)))
  const [line] = await Promise.all([once(npm.stdout, "data"), once(npm, "exit")])
  await sleep(500)
  expect((await fetch(`${JSON.parse(`${line}`).httpUrl}/status`)).ok).toBe(true)
})
