import type { Summary } from "../../engine/index.ts"
import type { DiagramStep } from "./picture.ts"

/** The order of a sequence diagram's lanes: processes that send requests on the left, and servers on the right. */
const order = [
  "client",
  "producer",
  "consumer",
  "coordinator",
  "controller",
  "broker",
  "replica",
  "server",
  "ZooKeeper",
]

/**
 * Splits the columns of a summary into processes and other facts. A process has a number, as in `broker 1`, stands at an
 * end of some arrow, or acts in some step. Columns that are always empty are left out.
 */
export function findLanes(
  rows: readonly Summary[],
  steps: readonly (Pick<DiagramStep, "arrows"> & Partial<Pick<DiagramStep, "actors" | "waiting">>)[],
): { readonly lanes: readonly string[]; readonly facts: readonly string[] } {
  const ends = new Set(
    steps.flatMap(({ arrows, waiting = [], actors = [] }) => [
      ...[...arrows, ...waiting].flatMap(({ from, to }) => [from, to]),
      ...actors.filter((actor) => order.includes(kindOf(actor))),
    ]),
  )
  const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const filled = columns.filter((name) => rows.some((row) => (row[name] ?? "") !== ""))
  const isProcess = (name: string): boolean => / \d+$|^consumer /.test(name) || ends.has(name)
  const lanes = [...new Set([...filled.filter(isProcess), ...ends])]
  return { lanes: lanes.toSorted(byKind), facts: filled.filter((name) => !isProcess(name)) }
}

const kindOf = (name: string): string => name.replace(/ \d+$|(?<=^consumer) .*/, "")

function byKind(a: string, b: string): number {
  // A partition, such as `orders-0`, and the group send no requests, so they come last. A kind that `order` lacks comes
  // first.
  const rank = (name: string): number => (/-\d+$|^group$/.test(name) ? order.length : order.indexOf(kindOf(name)))
  return rank(a) - rank(b) || a.localeCompare(b, "en", { numeric: true })
}
