import { spawn } from "node:child_process"
import { once } from "node:events"
import { join } from "node:path"
import { writeAt } from "../../../conformance/zookeeper/write.ts"
import { formatNumber } from "../../../src/support/text.ts"
import { ZooKeeperEnsemble } from "../../../tools/real-servers/zookeeper-ensemble.ts"
import { zookeeperName } from "../../../tools/real-servers/zookeeper-server.ts"
import { markdown, median } from "../table.ts"
import { writeCostTable } from "./write-cost.ts"

/** `start` starts the servers, and returns their URL. */
async function untilFirstWrite(start: () => Promise<string>): Promise<number> {
  const began = performance.now()
  await writeAt(Number(/:(\d+)/.exec(await start())?.[1]), { f: "create", path: "/first", value: "" })
  return performance.now() - began
}

async function realStart(): Promise<number> {
  const ensemble = await ZooKeeperEnsemble.stopped(3, "zookeeper-3.9.4")
  return untilFirstWrite(async () => {
    for (const server of ensemble.servers) ensemble.restart(zookeeperName(server))
    return ensemble.url
  }).finally(() => ensemble.close())
}

function servedStart(...args: readonly string[]): Promise<number> {
  let stop = (): unknown => undefined
  return untilFirstWrite(async () => {
    const node = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "ignore"] })
    stop = () => node.kill("SIGKILL")
    return `${await once(node.stdout, "data")}`
  }).finally(() => stop())
}

/** The start of an ensemble, and the cost of its writes. */
export async function ensembleTable(dist: string, rounds: number): Promise<readonly string[]> {
  return [...(await firstWriteTable(dist, rounds)), "", ...(await writeCostTable(dist, rounds))]
}

/** How soon three ZooKeeper servers acknowledge a write, each time in new processes. */
async function firstWriteTable(dist: string, rounds: number): Promise<readonly string[]> {
  const script = "import(process.argv[1]).then(async ({ startEnsemble }) => console.log((await startEnsemble()).url))"
  const rows = Object.entries({
    "ZooKeeper 3.9.4": realStart,
    "`quorate serve --zookeeper 3`": () =>
      servedStart(join(dist, "src/cli/bin.js"), "serve", "--zookeeper=3", "--port=0"),
    "`startEnsemble()`": () => servedStart("-e", script, join(dist, "serve.js")),
  }).map(([name, start]) => ({ name, start, times: [] as number[] }))
  for (let round = 0; round < rounds; round += 1)
    for (const { start, times } of rows) times.push(Math.round(await start()))
  return markdown([
    ["Three servers", "Median, ms", "Range", "Ratio"],
    ["---", "--:", "--:", "--:"],
    ...rows.map(({ name, times }) => [
      name,
      formatNumber(median(times)),
      `${formatNumber(Math.min(...times))} to ${formatNumber(Math.max(...times))}`,
      (median(times) / median(rows[0]?.times ?? [])).toFixed(2),
    ]),
  ])
}
