// The first table of BENCHMARKS.md. It is computed from the measurements on that page, so the two cannot disagree.

import { readFileSync } from "node:fs"
import { join } from "node:path"
import { packageRoot } from "../src/support/package-root.ts"

/** The first number in a cell of the row that begins with these cells. Columns count from 0. */
function readFigure(start: string, column: number): number {
  const lines = readFileSync(join(packageRoot, "BENCHMARKS.md"), "utf8").split("\n")
  const cell = lines.find((line) => line.startsWith(`| ${start} |`))?.split("|")[column + 1]
  const [figure] = /\d[\d,.]*/.exec(cell ?? "") ?? []
  if (figure === undefined) throw new Error(`BENCHMARKS.md has no figure in column ${column} of the row ${start}`)
  return Number(figure.replaceAll(",", ""))
}

const compareWithSpin = (workload: string): number =>
  readFigure(`${workload} | Quorate, 1 thread, whole process`, 2) / readFigure(`${workload} | Spin, depth first`, 2)

const compareOwnModel = (model: string, ours: string, peer: string): number =>
  readFigure(`${model} | ${ours}`, 3) / readFigure(`${model} | ${peer}`, 3)

const readStepRate = (checker: string): number => readFigure(`one partition on 3 brokers | ${checker}`, 5)

export function peerTable(): string {
  const rows: readonly (readonly [job: string, peer: string, ratio: number])[] = [
    ["[Exhaustive search](#results) of KIP-320, 4 million states", "Spin", compareWithSpin("KIP-320 3,3,3,2")],
    ["The same with 0.7 million states", "Spin", compareWithSpin("KIP-320 3,2,2,2")],
    [
      "[An untuned model](#untuned-models) of Lamport's mutex",
      "Stateright",
      compareOwnModel("Lamport's mutex", "Quorate", "Stateright"),
    ],
    [
      "An untuned model of Paxos, with `set.where`",
      "Stateright",
      compareOwnModel("Paxos", "Quorate, where", "Stateright"),
    ],
    ["An untuned model of Paxos Commit", "TLC", compareOwnModel("Paxos Commit", "Quorate", "TLC")],
    [
      "[A random step](#results) of KIP-966",
      "TLC's simulation",
      readStepRate("TLC, published KIP-966, each successor as a step") / readStepRate("Quorate, published KIP-966"),
    ],
    [
      "[Applying an action](#drafts) to an immutable state",
      "immer, without `autoFreeze`",
      1 / readFigure("`usual-faults-kraft`", 3),
    ],
    [
      "[Starting a cluster](#serve) for a test",
      "Real Kafka",
      readFigure("From the start to the first acknowledged record", 3),
    ],
    ["A request to that cluster", "librdkafka's mock", 1 / readFigure("Requests with one record", 3)],
    [
      "[Starting a ZooKeeper ensemble](#zookeeper) for a test",
      "Real ZooKeeper",
      readFigure("`quorate serve --zookeeper 3`", 3),
    ],
    ["[Checking histories](#judge) of a register", "Porcupine", readFigure("222 public histories of registers", 3)],
  ]
  return [
    "| Job | Best peer | Our time, as a multiple of the peer's |",
    "|---|---|--:|",
    ...rows.map(([job, peer, ratio]) => `| ${job} | ${peer} | ${ratio.toPrecision(2)} |`),
  ].join("\n")
}
