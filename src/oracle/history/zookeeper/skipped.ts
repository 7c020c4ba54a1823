import type { ImpossibleResponse } from "../checker.ts"
import type { HistoryLine } from "../read/line.ts"
import { isReading, listScalars, type SkippedOperation } from "../read/skipped.ts"
import type { ZooKeeperEvent } from "./events.ts"

const isWithin = (path: string, root: string): boolean => `${path}/`.startsWith(root.replace(/\/?$/, "/"))

/** A change of a node can show in its parent, and can be recursive. A sequential node's name begins with its path. */
const areRelated = (path: string, target: string): boolean => path.startsWith(target) || isWithin(target, path)

/** The last skipped operation before an impossible response that may concern the nodes of its explanation. */
export function findExplaining(
  skipped: readonly SkippedOperation[],
  finding: ImpossibleResponse,
  lines: readonly HistoryLine<ZooKeeperEvent>[],
): SkippedOperation | undefined {
  const earlier = skipped.filter(({ request }) => request < finding.line)
  if (earlier.length === 0) return undefined
  const { matters, rule } = finding.explain()
  const numbers = new Set(matters.flatMap((one) => one.lines))
  const paths = lines
    .flatMap(({ number, event }) => (numbers.has(number) ? listScalars([event.path, event.operations]) : []))
    .filter((text) => text.startsWith("/"))
  const concerns = ({ targets }: SkippedOperation): boolean =>
    paths.length === 0 || (targets?.some((target) => paths.some((path) => areRelated(path, target))) ?? true)
  // A skipped read changes no node, but may have set a watch. So it can explain only a violation of the property about
  // watches.
  return earlier.findLast((one) => concerns(one) && (!isReading(one) || rule?.name === "watches-fire-once-and-first"))
}
