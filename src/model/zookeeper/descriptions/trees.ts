import { sameData } from "../../../engine/data.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import type { DataTree, Znode } from "../state.ts"
import { formatZxid } from "./format.ts"

/** The first way in which a tree differs from another: `/nodes with pzxid 1:3 instead of 1:4`. */
export function formatDifference(tree: DataTree, other: DataTree): string | undefined {
  const names = namesIn(tree)
  const others = namesIn(other)
  const extra = names.find((name) => !others.includes(name))
  const missing = others.find((name) => !names.includes(name))
  if (extra !== undefined) return `an extra ${extra}`
  if (missing !== undefined) return `no ${missing}`
  for (const [path, node] of Object.entries(tree.nodes)) {
    const counterpart = other.nodes[path]
    if (counterpart && !sameData(node, counterpart)) return `${path} with ${formatFields(node, counterpart)}`
  }
  return undefined
}

const namesIn = ({ nodes, sessions }: DataTree): readonly string[] => [
  ...Object.keys(nodes).map((path) => `node ${path}`),
  ...Object.keys(sessions).map((id) => `session ${formatZxid(Number(id))}`),
]

/** The fields of a node that a reader can compare, each as its name and its value. */
const fields: Readonly<Record<string, (node: Znode) => string | number>> = {
  version: ({ version }) => version,
  "child counter": ({ creates }) => creates,
  czxid: ({ czxid }) => formatZxid(czxid),
  mzxid: ({ mzxid }) => formatZxid(mzxid),
  pzxid: ({ pzxid }) => formatZxid(pzxid),
}

const formatFields = (node: Znode, other: Znode): string =>
  joinWithAnd(
    Object.entries(fields)
      .filter(([, read]) => read(node) !== read(other))
      .map(([name, read]) => `${name} ${read(node)} instead of ${read(other)}`),
  ) || "other data"
