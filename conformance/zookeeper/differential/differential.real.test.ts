import { afterAll, expect, test, vi } from "vitest"
import { ZooKeeperEnsemble } from "../../../tools/real-servers/zookeeper-ensemble.ts"
import { startEnsemble } from "../../../tools/serve/index.ts"
import { scripts } from "./scripts.ts"
import { create } from "./steps.ts"
import { ZooKeeperTranscript } from "./transcript.ts"

const set = { tickTime: 200, minSessionTimeout: 1000, maxSessionTimeout: 60_000 }
const containerCheck = "znode.container.checkIntervalMs"

// ZooKeeper does not read this one from zoo.cfg.
vi.stubEnv("JDK_JAVA_OPTIONS", `-D${containerCheck}=100`)
const real = await ZooKeeperEnsemble.start(1, "zookeeper-3.9.4", { ...set, "4lw.commands.whitelist": "*" })
vi.unstubAllEnvs()
const served = await startEnsemble({ servers: 1, set: { ...set, [containerCheck]: 100 } })
afterAll(() => Promise.all([real.close(), served.stop()]))

test.for(Object.entries(scripts))("a served ensemble responds as ZooKeeper does: %s", async ([name, script]) => {
  const root = `/${name}`
  async function linesOf({ url }: { readonly url: string }): Promise<readonly string[]> {
    const server = new ZooKeeperTranscript({ host: "127.0.0.1", port: Number(new URL(url).port) })
    const client = await server.open()
    expect(await client.send(create(root))).toMatchObject({ path: root })
    await script(client, { root, a: `${root}/a`, b: `${root}/b`, deep: `${root}/a/deep` }, server).finally(() =>
      server.close(),
    )
    return server.lines
  }
  const [ours, theirs] = await Promise.all([served, real].map(linesOf))
  expect(ours).toEqual(theirs)
})
