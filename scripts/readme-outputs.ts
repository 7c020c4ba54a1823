// What the README's examples print. Each is run, and `…` stands for the lines that the README leaves out.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { transformSync } from "esbuild"
import * as fc from "fast-check"
import { raftAdapter } from "../examples/raft/adapter.ts"
import * as quorate from "../src/index.ts"
import { formatBuild } from "../src/support/build-id.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { fencedBlocks } from "../test/helpers/markdown.ts"
import { printed } from "./bundled-command.ts"

/** The first code block of the README that has this text. */
function findExample(language: string, part: string): string {
  const blocks = fencedBlocks(readFileSync(join(packageRoot, "README.md"), "utf8"), language)
  const example = blocks.find(({ text }) => text.includes(part))
  if (example === undefined) throw new Error(`README.md has no example with ${part}`)
  return example.text
}

/** The output from the first line that matches `first` to the next that matches `last`. */
function excerpt(output: string, first: RegExp, last: RegExp): string {
  const lines = output.split("\n")
  const start = lines.findIndex((line) => first.test(line))
  const end = lines.findIndex((line, at) => at >= start && last.test(line))
  if (start < 0 || end < 0) throw new Error(`no lines go from ${first} to ${last}:\n${output}`)
  const before = start > 0 ? ["…"] : []
  const after = end < lines.length - 1 ? ["…"] : []
  return [...before, ...lines.slice(start, end + 1), ...after].join("\n")
}

/** The message with which an example fails. Its imports are replaced, and a test runs at once. */
async function failureOf(source: string): Promise<string> {
  const vitest = { test: (_name: string, _options: object, run: () => void): void => run() }
  const modules = { quorate, vitest, "fast-check": fc, "./adapter.ts": { raftAdapter } }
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
  return excerpt(failure, /^ +broker 1 /, /^ {2}Where:/)
}

/** Runs a command on the example that has a key, and shows the lines from its verdict to `last`. */
function fileOutput(command: string, file: string, key: string, last: RegExp): string {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-readme-"))
  try {
    writeFileSync(join(cwd, file), findExample("yaml", key))
    return `$ npx quorate ${command} ${file}\n${excerpt(printed([command, file], cwd), /^✗ violated/, last)}`
  } finally {
    rmSync(cwd, { recursive: true, force: true })
  }
}

export const incidentOutput = (): string => fileOutput("replay", "incident.yaml", "events:", /^ {2}Lost:/)

export const planOutput = (): string => fileOutput("check", "plan.yaml", "plan:", /^ {2}Safer plan:/)

export function gateOutput(): string {
  const output = printed(["survive", "docker-compose.yml"], join(packageRoot, "examples"))
  return `$ npx quorate survive docker-compose.yml\n${excerpt(output, /^✗ One lost disk/, /^ {2}Fix:/)}`
}

/** It takes about a minute. */
export function proofOutput(): string {
  const output = printed(["check", "three-brokers"]).replace(new RegExp(`; ${formatBuild()}.*`), "")
  const [verdict] = output.split("\n").filter((line) => line.startsWith("✓"))
  return `${verdict}\n${excerpt(output, /^ {2}Checked \d+ properties/, /sample of \d+ states/)}`
}

/** Its last lines name the temporary file with the saved run. */
export async function implementationOutput(): Promise<string> {
  const failure = await failureOf(findExample("typescript", "assertImplementation"))
  const [, folder] = /The run is in (.+)difference\.json/.exec(failure) ?? []
  if (folder !== undefined) rmSync(folder, { recursive: true, force: true })
  return excerpt(failure, /^✗/, /has voted for/)
}
