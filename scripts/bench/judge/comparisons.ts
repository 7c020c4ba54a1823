import { closeSync, mkdtempSync, openSync, readdirSync, writeSync } from "node:fs"
import { join } from "node:path"
import { upTo } from "../../../src/model/up-to.ts"
import { formatNumber } from "../../../src/support/text.ts"
import { type KafkaLoad, kafkaLines, lateRecord } from "./kafka-lines.ts"
import { registerLines } from "./register-lines.ts"
import { lockRecipe, nodeData, zooKeeperLines } from "./zookeeper-lines.ts"

/** Writes some histories into a folder, or finds them, and returns their paths. */
export type JudgeBenchInput = (directory: string) => readonly string[]

/** A row of the table: Quorate on an input, beside another program on the same input, or beside itself on another one. */
export interface JudgeComparison {
  readonly name: string
  readonly input: JudgeBenchInput
  readonly verdict?: "passed" | "violated"
  readonly beside: "the yardstick" | "Porcupine" | { readonly name: string; readonly input: JudgeBenchInput }
}

function written(directory: string, lines: Iterable<object | string>): string {
  const path = join(mkdtempSync(join(directory, "history-")), "history")
  const file = openSync(path, "w")
  let text = ""
  for (const line of lines) {
    text += `${typeof line === "string" ? line : JSON.stringify(line)}\n`
    if (text.length < 2 ** 16) continue
    writeSync(file, text)
    text = ""
  }
  writeSync(file, text)
  closeSync(file)
  return path
}

const fileOf =
  (lines: () => Iterable<object | string>): JudgeBenchInput =>
  (directory) => [written(directory, lines())]

/** An empty history of Kafka. It shows how long a program needs to start. */
export const nothing = fileOf(() => lateRecord(0).slice(0, 1))

const kafka = (
  name: string,
  load: Omit<KafkaLoad, "operations">,
  ...sizes: readonly number[]
): readonly JudgeComparison[] =>
  sizes.map((operations) => ({
    name: `Kafka, ${name}, ${formatNumber(operations)} operations`,
    input: fileOf(() => kafkaLines({ ...load, operations })),
    verdict: "passed",
    beside: "the yardstick",
  }))

const zooKeeper = (name: string, workload: typeof nodeData): JudgeComparison => ({
  name: `ZooKeeper, ${name}, 100,000 operations`,
  input: fileOf(() => zooKeeperLines(workload, 100_000)),
  verdict: "passed",
  beside: { name: "10,000 operations", input: fileOf(() => zooKeeperLines(workload, 10_000)) },
})

const violation = (name: string, lines: (isWrong: boolean) => Iterable<object | string>): JudgeComparison => ({
  name: `${name}, 100,000 operations`,
  input: fileOf(() => lines(true)),
  verdict: "violated",
  beside: { name: "the same without it", input: fileOf(() => lines(false)) },
})

const registers = (name: string, input: JudgeBenchInput): JudgeComparison => ({ name, input, beside: "Porcupine" })

function publicRegisters(folder: string): JudgeComparison {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".edn"))
  return registers(`${names.length} public histories of registers`, () =>
    names.sort().map((name) => join(folder, name)),
  )
}

/** `publicFolder` holds histories of registers that Jepsen has recorded. */
export const comparisons = (publicFolder: string | undefined): readonly JudgeComparison[] => [
  ...kafka("20 producers", { producers: 20 }, 1_000, 10_000, 30_000, 100_000, 1_000_000),
  ...kafka("5 producers, 1 in flight, all answered", { producers: 5, inFlight: 1, lost: 0 }, 100_000, 1_000_000),
  ...kafka("50 producers, batches of 16", { producers: 50, batch: 16 }, 10_000, 100_000),
  ...kafka("50 idempotent producers", { producers: 50, isIdempotent: true }, 10_000),
  ...kafka("50 producers, acks=1", { producers: 50, acks: 1 }, 10_000),
  ...kafka("50 producers with retries", { producers: 50, retries: true }, 10_000),
  {
    name: "Kafka, 2 operations at offset 2,000,000",
    input: fileOf(() => lateRecord(2_000_000)),
    verdict: "passed",
    beside: "the yardstick",
  },
  zooKeeper("data", nodeData),
  zooKeeper("lock recipe", lockRecipe),
  violation("Kafka loses a record", (losesRecord) => kafkaLines({ operations: 100_000, producers: 20, losesRecord })),
  violation("ZooKeeper gives a stale read", (isStale) => zooKeeperLines(nodeData, 100_000, isStale)),
  violation("A register gives a stale read", (isStale) => registerLines(100_000, 1, isStale)),
  registers("200 generated registers, half of them wrong, 200 operations each", (directory) =>
    upTo(200).map((seed) => written(directory, registerLines(200, seed, seed % 2 === 0))),
  ),
  ...(publicFolder === undefined ? [] : [publicRegisters(publicFolder)]),
]
