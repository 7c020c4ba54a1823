import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { newChance, newSeededRandom } from "../../src/engine/random/generate/chance.ts"
import { measureCommand } from "./command.ts"
import { markdown, median } from "./table.ts"

interface Workload {
  readonly name: string
  readonly model: string
  readonly config: object
  /** The servers that fail, and the partitions that clients use. An ensemble has no partitions. */
  readonly servers: number
  readonly partitions: number
}

const large = { brokers: 12, "num.partitions": 50 }

const workloads: readonly Workload[] = [
  { name: "`kraft`: 3 brokers, 1 partition", model: "kraft", config: {}, servers: 3, partitions: 1 },
  {
    name: "`kraft`: 12 brokers, 9 controllers, 50 partitions",
    model: "kraft",
    config: { kafka: large, "kraft.controllers": 9 },
    servers: 12,
    partitions: 50,
  },
  {
    name: "`cluster`: 12 brokers, 9 servers, 50 partitions",
    model: "cluster",
    config: { kafka: large, "zookeeper.servers": 9 },
    servers: 12,
    partitions: 50,
  },
  { name: "`zookeeper`: 9 servers", model: "zookeeper", config: { servers: 9 }, servers: 9, partitions: 0 },
]

const lengths = [100, 1_000] as const

/** A run that takes longer is not repeated. */
const repeatedSecondsMax = 60

/** Rounds of ten events: a random server crashes and restarts, amid seven writes and a read. */
function listEvents({ servers, partitions }: Workload, length: number): readonly string[] {
  const chance = newChance(newSeededRandom(1))
  const request = (name: string): string => (partitions === 0 ? name : `${name} orders-${chance.below(partitions)}`)
  const writes = (count: number): readonly string[] => Array.from({ length: count }, () => request("write"))
  return Array.from({ length: length / 10 }).flatMap(() => {
    const server = 1 + chance.below(servers)
    return [...writes(4), `crash ${server}`, ...writes(3), `restart ${server}`, request("read")]
  })
}

/** Measures `quorate replay` as a whole process on short and long incidents. It returns a table in Markdown. */
export function incidentTable(dist: string, directory: string, rounds: number): readonly string[] {
  const rows = workloads.flatMap((workload) => {
    const { name, model, config } = workload
    const cases = lengths.map((length) => {
      const file = join(directory, `incident-${length}.json`)
      writeFileSync(
        file,
        JSON.stringify({
          ...(model !== "zookeeper" && { extends: "recommended" }),
          model,
          config,
          events: listEvents(workload, length),
        }),
      )
      return { length, file, runs: [] as ReturnType<typeof measureCommand>[] }
    })
    for (let round = 0; round < rounds; round += 1)
      for (const { file, runs } of cases)
        if (runs.every(({ cpuSeconds }) => cpuSeconds <= repeatedSecondsMax))
          runs.push(measureCommand(dist, ["replay", file]))
    const times = cases.map(({ runs }) => median(runs.map(({ cpuSeconds }) => cpuSeconds)))
    return cases.map(({ length, runs }, at) => [
      name,
      length.toLocaleString("en"),
      (times[at] ?? 0).toFixed(1),
      Math.max(...runs.map(({ megabytes }) => megabytes)).toFixed(0),
      ((times[at] ?? 0) / (times[0] ?? 1)).toFixed(1),
    ])
  })
  const head = ["Cluster", "Events", "CPU seconds", "MB at most", "Times 100 events"]
  return markdown([head, ["---", "--:", "--:", "--:", "--:"], ...rows])
}
