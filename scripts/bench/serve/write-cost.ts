import { spawn } from "node:child_process"
import { once } from "node:events"
import { join } from "node:path"
import { newSessionCredentials, ZooKeeperConnection } from "../../../tools/wire/zookeeper/connection.ts"
import type { WriteOperation, ZooKeeperWireOperation } from "../../../tools/wire/zookeeper/operations.ts"
import { requests } from "../../../tools/wire/zookeeper/requests.ts"
import { markdown, median } from "../table.ts"

/** The writes that are sent together. A tree is filled to this many znodes below its size, so creates stay within the limit. */
const batchSize = 40
const batchesPerRound = 10
/** Until then, the time of V8's compiler would count against the small tree, whose server has had fewer requests. */
const warmUpRounds = 5

/** Sends its port, and then responds to each message with its CPU time. */
const serverScript = `import(process.argv[1]).then(async ({ startEnsemble }) => {
  const { servers } = await startEnsemble({ set: { maxSessionTimeout: 600000 } })
  process.on("message", () => process.send(process.cpuUsage())).on("disconnect", () => process.exit())
  process.send(Number(servers[0].split(":")[1]))
})`

/** The path of the znode with a number from 1 on. The deep tree is a binary tree, with up to 14 levels. */
const shapes: Readonly<Record<string, (number: number) => string>> = {
  flat: (number) => `/${number}`,
  deep: (number) => `/${[...number.toString(2)].join("/")}`,
}

/** The server's CPU time for one request, in microseconds, by the name of the write. */
type WriteCosts = Map<string, number>

interface FilledEnsemble {
  measureRound(): Promise<WriteCosts>
  stop(): void
}

const create = (path: string, mode = {}): WriteOperation => ({ f: "create", path, value: "x".repeat(100), ...mode })
const remove = (path: string): WriteOperation => ({ f: "delete", path })

async function startFilled(dist: string, size: number, toPath: (number: number) => string): Promise<FilledEnsemble> {
  const server = spawn(process.execPath, ["-e", serverScript, join(dist, "serve.js")], {
    stdio: ["ignore", "ignore", "inherit", "ipc"],
  })
  const [port] = await once(server, "message")
  const connection = await ZooKeeperConnection.open({ host: "127.0.0.1", port }, { timeout: 600_000 }, { onWatch() {} })
  await connection.handshake(newSessionCredentials(600_000), 0)
  const paths = Array.from({ length: size }, (_, index) => toPath(index + 1))
  const leaves = paths.splice(-batchSize)

  async function send(operation: ZooKeeperWireOperation): Promise<string> {
    const { error, path = "" } = await connection.send(requests.operation(operation))
    if (error !== undefined) throw new Error(`The write failed with ${error}.`)
    return path
  }

  async function readCpuTime(): Promise<number> {
    server.send("usage")
    const [{ user, system }] = await once(server, "message")
    return user + system
  }

  async function measureRound(): Promise<WriteCosts> {
    const costs: WriteCosts = new Map()
    async function measure(name: string, toWrite: (path: string) => ZooKeeperWireOperation): Promise<string[]> {
      const before = await readCpuTime()
      const written = await Promise.all(leaves.map(toWrite).map(send))
      const used = (await readCpuTime()) - before
      costs.set(name, (costs.get(name) ?? 0) + used / (batchSize * batchesPerRound))
      return written
    }
    for (let batch = 0; batch < batchesPerRound; batch += 1) {
      await measure("`create`", (path) => create(path))
      await measure("`setData`", (path) => ({ f: "set", path, value: "new" }))
      await measure("`delete`", remove)
      await measure("`multi` of two", (path) => ({ f: "multi", operations: [create(path), remove(path)] }))
      const locks = await measure("Ephemeral sequential `create`", (path) =>
        create(path, { ephemeral: true, sequential: true }),
      )
      await Promise.all(locks.map(remove).map(send))
    }
    return costs
  }

  while (paths.length > 0) await Promise.all(paths.splice(0, batchSize).map((path) => send(create(path))))
  for (let round = 0; round < warmUpRounds; round += 1) await measureRound()
  return {
    measureRound,
    stop() {
      connection.close()
      server.kill()
    },
  }
}

/** The CPU time that three served ZooKeeper servers take for a write, in a small and in a full tree. */
export async function writeCostTable(dist: string, rounds: number): Promise<readonly string[]> {
  const rows: string[][] = []
  for (const [shape, toPath] of Object.entries(shapes)) {
    const small = await startFilled(dist, 100, toPath)
    const full = await startFilled(dist, 10_000, toPath)
    const pairs: Record<"small" | "full", WriteCosts>[] = []
    for (let round = 0; round < rounds; round += 1)
      pairs.push({ small: await small.measureRound(), full: await full.measureRound() })
    small.stop()
    full.stop()
    for (const name of pairs[0]?.small.keys() ?? []) {
      const inSmall = median(pairs.map((pair) => pair.small.get(name) ?? 0))
      const inFull = median(pairs.map((pair) => pair.full.get(name) ?? 0))
      rows.push([name, shape, inSmall.toFixed(0), inFull.toFixed(0), (inFull / inSmall).toFixed(2)])
    }
  }
  return markdown([
    ["Write", "Tree", "CPU at 100 znodes, µs", "At 10,000, µs", "Ratio"],
    ["---", "---", "--:", "--:", "--:"],
    ...rows,
  ])
}
