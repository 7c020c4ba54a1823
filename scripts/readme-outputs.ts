// The outputs in the README and the guides that no sample prints as it stands, or that take too long for the gate.

import { execFile } from "node:child_process"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { transformSync } from "esbuild"
import * as fc from "fast-check"
import { BrokerFilter } from "../conformance/live/filter.ts"
import { serverMutants } from "../conformance/live/mutants/index.ts"
import * as quorate from "../src/index.ts"
import { formatBuild } from "../src/support/build-id.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { excerpt } from "../test/helpers/samples/excerpt.ts"
import { startCluster } from "../tools/serve/index.ts"
import { bundledCommand, printed } from "./bundled-command.ts"

/** The message with which an example fails. Its imports are replaced, and a test runs at once. */
async function failureOf(source: string): Promise<string> {
  const vitest = { test: (_name: string, _options: object, run: () => void): void => run() }
  const modules = { quorate, vitest, "fast-check": fc }
  const code = transformSync(source, { loader: "ts" }).code.replaceAll(
    /^import (?:\* as )?(.+) from (".+");$/gm,
    "const $1 = modules[$2];",
  )
  try {
    await new Function("modules", `return (async () => {${code}})()`)(modules)
  } catch (error) {
    // With the id, the README would change with each commit.
    if (error instanceof Error) return error.message.replaceAll(`, ${formatBuild()}`, "")
  }
  throw new Error(`the example does not fail:\n${source}`)
}

/** The suite, with unclean elections. */
export async function suiteOutput(): Promise<string> {
  const suite = readFileSync(join(packageRoot, "examples/durability.test.ts"), "utf8")
  const failure = await failureOf(suite.replace("unclean = false", "unclean = true"))
  return excerpt(failure, "broker 1  broker 2..  Where:")
}

/** It takes about a minute. */
export function proofOutput(): string {
  const output = printed(["check", "three-brokers"]).replace(new RegExp(`; ${formatBuild()}.*`), "")
  const [verdict] = output.split("\n").filter((line) => line.startsWith("✓"))
  return `${verdict}\n${excerpt(output, "properties in an exhaustive search..sample of")}`
}

/** What `quorate test` says of a served broker behind a server mutant. It replays the case that kfake once failed. */
export async function divergenceOutput(): Promise<string> {
  const rule = "aborted-records-stay-hidden"
  const hooks = serverMutants.find((mutant) => mutant.rule === rule)?.hooks() ?? {}
  const cluster = await startCluster({ brokers: 1 })
  const { hostname: host, port } = new URL(cluster.url)
  const filter = await BrokerFilter.start({ host, port: Number(port) }, hooks)
  try {
    const cases = join(packageRoot, "conformance/releases/kfake/divergences.yaml")
    const words = [bundledCommand(), "test", filter.url, "--replay", cases, "--parallel", "1"]
    const env = { ...process.env, NO_COLOR: "1", COLUMNS: "" }
    // The broker runs in this process, which must not block.
    const output = await new Promise<string>((resolve) =>
      execFile(process.execPath, words, { env }, (_failure, stdout, stderr) => resolve(stdout + stderr)),
    )
    return excerpt(output, `✗ ${rule} (..  Kafka: `, [])
  } finally {
    filter.close()
    await cluster.stop()
  }
}
