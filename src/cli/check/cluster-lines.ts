// Which clusters a search has checked.

import type { CheckResult } from "../../commands/check/outcome.ts"
import { findUnmetCondition } from "../../formats/spec/conditions.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { drivenModelNames } from "../../incidents/model-names.ts"
import { formatShare } from "../../search/doubts.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { partAt } from "../../support/validate.ts"
import type { Io } from "../io.ts"
import { formatNameList } from "./name-lines.ts"

/**
 * The sizes of the searched clusters, in at most `linesMax` lines. The alternatives under `vary` can replace a value
 * that the user has written, so it also warns of each such value that only some runs had.
 */
export function formatClusterLines({ searched, scenario }: CheckResult, io: Io, linesMax?: number): readonly string[] {
  if (searched === undefined || scenario.variations.length === 0)
    return formatNameList("Searched 1 cluster", listOwnSizes(scenario), io, linesMax, "  ")
  if (searched.report.varied === undefined || searched.report.runs === 0) return []
  const { varied, clusters, runs } = searched.report
  const sizes = Object.entries(varied.sizes).flatMap(([path, runsByValue]) => {
    const values = Object.keys(runsByValue).map(Number)
    return values.length === 0 ? [] : formatSize(path, formatValues(values))
  })
  const shares = varied.written
    .filter((one) => one.runs < runs)
    .toSorted((a, b) => a.runs - b.runs)
    .map((one) => `${one.setting} (${formatShare(one.runs / runs)})`)
  const title = `Searched ${formatCount(clusters, "cluster")}`
  return [
    ...(sizes.length === 0
      ? wrapText(`${title} from the alternatives under vary`, io.width, "  ")
      : formatNameList(title, sizes, io, linesMax, "  ")),
    ...formatNameList("! Your settings that only some runs had", shares, io, undefined, "  "),
  ]
}

const sizePaths = [["kafka", "brokers"], ["kraft", "controllers"], ["zookeeper", "servers"], ["servers"]] as const

/** Empty for a model without servers, and for a cluster from files, whose notes have its size. */
function listOwnSizes({ system, config, source }: Scenario): readonly string[] {
  if (source !== undefined || !drivenModelNames.some((name) => name === system.name)) return []
  return sizePaths.flatMap((path) => {
    const count = partAt(config, path)
    if (count === undefined) return []
    // A number of servers has no effect if the grain models them all as one process.
    return findUnmetCondition(system, config, path) === undefined
      ? formatSize(path.join("."), `${count}`)
      : `all ${path.at(-1)} as one process`
  })
}

const serverNames: Readonly<Record<string, string>> = {
  "kafka.brokers": "broker",
  "kraft.controllers": "controller",
  "zookeeper.servers": "ZooKeeper server",
  servers: "server",
}

/** A number of servers comes before its noun, because "brokers 1 to 4" would read as their ids. */
function formatSize(path: string, values: string): string {
  const noun = serverNames[path]
  if (noun === undefined) return `${path.split(".").at(-1)} ${values}`
  return `${values} ${noun}${values === "1" ? "" : "s"}`
}

/** A range only if it has no gap. */
function formatValues(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)]
  const isRange = values.length > 2 && most - least + 1 === values.length
  return isRange ? `${least} to ${most}` : values.toSorted((a, b) => a - b).join(" or ")
}
