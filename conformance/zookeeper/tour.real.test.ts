import { execFile } from "node:child_process"
import { once } from "node:events"
import { join } from "node:path"
import type { Readable } from "node:stream"
import { promisify } from "node:util"
import { test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { ensureJars } from "../../tools/real-servers/jars.ts"
import { javaProgram } from "../../tools/real-servers/java.ts"
import { startEnsemble } from "../../tools/serve/index.ts"
import { installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"
import { writeAt } from "./write.ts"

const run = promisify(execFile)
const timeout = 180_000

/* Each program in `tour` takes a lock, creates `/config` and the ephemeral `/member` in a multi, and waits for `/config` to change. */
const tours = (
  [
    ["curator", "Curator.java"],
    ["kazoo", "kazoo.py"],
    ["goZooKeeper", "tour.go"],
  ] as const
).map(([client, file]) => ({
  client,
  command: installProgram(libraries[client], join(packageRoot, "conformance/zookeeper/tour", file)),
}))

test.concurrent.for(tours)(
  "$client keeps its session and its watch when its server crashes",
  async ({ command: [program, ...args] }, { expect, onTestFinished }) => {
    const ensemble = await startEnsemble()
    const ended = run(program, args, { env: { ...process.env, ZOOKEEPER_CONNECT: ensemble.connectString }, timeout })
    onTestFinished(() => {
      ended.child.kill()
      return ensemble.stop()
    })
    await Promise.race([once(ended.child.stdout as Readable, "data"), ended])
    const owned = () =>
      Object.values(ensemble.status().sessions)
        .flatMap(({ ephemerals }) => ephemerals)
        .sort()
    const server = Number(Object.values(ensemble.status().sessions)[0]?.server)
    ensemble.crash(server)
    expect(owned()).toEqual([expect.stringMatching(/^\/locks\/tour\/.*0{10}$/), "/member"])
    await writeAt(Number(ensemble.servers[server % 3]?.split(":")[1]), { f: "set", path: "/config", value: "new" })
    expect((await ended).stdout).toBe("ready\nsaw new\n")
    expect(owned()).toEqual([])
  },
)

test.concurrent("zkCli reads, writes and watches", async ({ expect, onTestFinished }) => {
  // These jars have ZooKeeper with commons-cli, which zkCli needs.
  const { classpath } = await ensureJars("kafka-3.9.1")
  const ensemble = await startEnsemble()
  onTestFinished(() => ensemble.stop())
  const printed = {
    "create /a one": "Created /a",
    "create -s -e /a/n": "Created /a/n0000000000",
    "create -c /a/box": "Created /a/box",
    "get -s -w /a": "numChildren = 2",
    "set /a two": "type:NodeDataChanged path:/a",
    "ls /a": "[box, n0000000000]",
    "getAcl /a": "'world,'anyone",
    "sync /a": "Sync is OK",
    "deleteall /a\nls /": "[zookeeper]",
  }
  const args = ["-XX:TieredStopAtLevel=1", "-cp", classpath, "org.apache.zookeeper.ZooKeeperMain"]
  const ended = run(javaProgram(), [...args, "-server", ensemble.connectString], { timeout })
  ended.child.stdin?.end([...Object.keys(printed), "quit\n"].join("\n"))
  const { stdout, stderr } = await ended
  for (const line of Object.values(printed)) expect(stdout + stderr).toContain(line)
})
