import { spawn } from "node:child_process"
import { once } from "node:events"
import { existsSync } from "node:fs"
import { expect, test } from "vitest"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { modeOf } from "../../tools/real-servers/zookeeper-server.ts"

/** Starts servers, says where they are, and never ends by itself. */
const program = `
import { ZooKeeperEnsemble } from "./tools/real-servers/zookeeper-ensemble.ts"
const { servers, processes } = await ZooKeeperEnsemble.start()
console.log(JSON.stringify({ servers, folder: processes.folder }))
setInterval(() => {}, 1000)
`

test.each(["SIGKILL", "SIGINT"] as const)(
  "no server and no file outlives a program that ends by %s",
  async (signal) => {
    const child = spawn(process.execPath, ["--import", "tsx", "--input-type=module", "--eval", program], {
      stdio: ["ignore", "pipe", "inherit"],
    })
    const [said] = await once(child.stdout, "data", { signal: AbortSignal.timeout(120_000) })
    const { servers, folder } = JSON.parse(said)
    expect(existsSync(folder)).toBe(true)

    child.kill(signal)

    await waitFor("the folder to go", () => !existsSync(folder))
    expect(await Promise.all(servers.map(modeOf))).toEqual([undefined, undefined, undefined])
  },
)
