import { sameData } from "../../../src/engine/data.ts"
import type { EnsembleComparison, EnsembleDifference } from "./compare.ts"
import type { EnsembleMove, EnsembleRound } from "./recording.ts"

export const symptomOf = ({ real, model }: EnsembleDifference): string =>
  `after ${real.server?.is ?? "write"}: ${findDifferingFields(real, model).join(", ")}`

export const describeDifference = ({ timeline, real, model }: EnsembleDifference): readonly string[] => [
  timeline.map(formatMove).join(", "),
  `ZooKeeper: ${formatRound(real)}`,
  `Model: ${formatRound(model)}`,
]

export function report(comparisons: readonly EnsembleComparison[]): readonly string[] {
  const differences = comparisons.flatMap((one) => one.differences)
  const events = comparisons.reduce((sum, one) => sum + one.events, 0)
  return [
    ...differences.flatMap((one) => [symptomOf(one), ...describeDifference(one).map((line) => `  ${line}`), ""]),
    `Compared ${events} events of ZooKeeper. The model differs after ${differences.length}.`,
  ]
}

const formatMove = ({ server, write }: EnsembleMove): string =>
  [server && `${server.is} ${server.id}`, write && `write ${write.record} at ${write.at}`].filter(Boolean).join(" and ")

function findDifferingFields(real: EnsembleRound, model: EnsembleRound): readonly string[] {
  if (!sameData(Object.keys(real.serving), Object.keys(model.serving))) return ["serving"]
  const fields = (["role", "zxid", "records"] as const).filter((field) =>
    Object.entries(real.serving).some(([id, served]) => !sameData(served[field], model.serving[id]?.[field])),
  )
  return real.answer === model.answer ? fields : ["answer", ...fields]
}

function formatRound({ answer, serving }: EnsembleRound): string {
  const servers = Object.entries(serving).map(
    ([id, { role, zxid, records }]) => `${role} ${id} at ${zxid.join(".")} has [${records}]`,
  )
  return [...(answer === undefined ? [] : [answer]), ...(servers.length > 0 ? servers : ["nobody serves"])].join("; ")
}
