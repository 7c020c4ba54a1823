import { parseArgs } from "node:util"
import { ZooKeeperEnsemble } from "../../../tools/real-servers/zookeeper-ensemble.ts"
import { formatReport } from "../../../tools/test/messages/report-lines.ts"
import { plainStyle } from "../../../tools/test/messages/style.ts"
import type { TestReport } from "../../../tools/test/report.ts"
import { testServer } from "../../../tools/test/test-server.ts"
import { listDivergences } from "../../../tools/test/verdict.ts"
import { sampleOne } from "./choices.ts"
import { loginOf, startConfigured } from "./kafka.ts"
import { kafkaConfigurations } from "./kafka-settings.ts"
import { zooKeeperSettings } from "./zookeeper-settings.ts"

const usage =
  "Usage: npm run lawful -- kafka|zookeeper [--seed N] [--count N]\nGenerates valid configurations, starts real servers with them, and tests those servers."

const say = (line: string): boolean => process.stdout.write(`${line}\n`)

async function testKafka(seed: number): Promise<TestReport> {
  const configuration = sampleOne(kafkaConfigurations, seed)
  say(`Seed ${seed}: ${JSON.stringify(configuration)}`)
  const { cluster, url } = await startConfigured(configuration)
  return testServer(url, { seed, allowShared: true, clientProperties: loginOf(configuration.rights) }).finally(() =>
    cluster.close(),
  )
}

async function testZooKeeper(seed: number): Promise<TestReport> {
  const settings = sampleOne(zooKeeperSettings, seed)
  say(`Seed ${seed}: ${JSON.stringify(settings)}`)
  const ensemble = await ZooKeeperEnsemble.start(3, undefined, settings)
  return testServer(ensemble.url, { seed }).finally(() => ensemble.close())
}

const {
  values,
  positionals: [system],
} = parseArgs({
  allowPositionals: true,
  options: { seed: { type: "string", default: "1" }, count: { type: "string", default: "1" } },
})
const first = Number(values.seed)
const count = Number(values.count)
if ((system !== "kafka" && system !== "zookeeper") || !Number.isInteger(first) || !(count >= 1)) {
  process.stderr.write(`${usage}\n`)
  process.exit(64)
}

const failed: number[] = []
for (let seed = first; seed < first + count; seed += 1) {
  const report = await (system === "kafka" ? testKafka : testZooKeeper)(seed).catch(String)
  say(`${typeof report === "string" ? report : formatReport({ report }, plainStyle).join("\n")}\n`)
  if (typeof report === "string" || listDivergences(report).length > 0) failed.push(seed)
}
say(
  failed.length === 0
    ? `No finding in ${count} of ${count}.`
    : `Seeds with a finding or an error: ${failed.join(", ")}`,
)
process.exitCode = failed.length > 0 ? 1 : 0
