// The expected stat of a node. The server chooses zxids and times, so the oracle's tree has indexes into its log of
// writes in their place. It learns the real values from responses, and requires later ones to agree.

import { cversion, listChildren } from "../../../src/model/zookeeper/data/tree.ts"
import type { DataTree, Znode } from "../../../src/model/zookeeper/state.ts"
import { atLeast, type FieldMatcher } from "../core/pattern.ts"
import type { StrictTreeResponse, TreeExpectation } from "./operations.ts"
import { multiRules } from "./rules/multi.ts"
import { ephemeralRules } from "./rules/nodes.ts"
import { statRules } from "./rules/stat.ts"
import { type StrictZooKeeperState, treeOf } from "./state.ts"

export const countBytes = (data: unknown): number => new TextEncoder().encode(String(data ?? "")).length

const zxidRules = [
  ["czxid", statRules["czxid-names-the-create"]],
  ["mzxid", statRules["mzxid-names-the-last-set"]],
  ["pzxid", statRules["pzxid-names-the-last-child-change"]],
] as const

/** The stat of a node that exists. */
export function expectStat(state: StrictZooKeeperState, tree: DataTree, path: string): readonly TreeExpectation[] {
  const node = tree.nodes[path] as Znode
  const zxids = zxidRules.flatMap(([field, rule]): TreeExpectation[] => {
    // The real zxid of a moment is known only if a response has shown it. `cause` says whether a multi has made that moment.
    const { zxid, cause } = state.log[node[field]] ?? {}
    return zxid === undefined ? [] : [[cause === "multi" ? multiRules["multi-has-one-zxid"] : rule, { [field]: zxid }]]
  })
  return [
    [statRules["version-counts-sets"], { version: node.version }],
    [ephemeralRules["ephemerals-name-their-owner"], { ephemeralOwner: node.ephemeralOwner ?? 0 }],
    [statRules["cversion-counts-child-changes"], { cversion: cversion(tree, path) }],
    [statRules["num-children-counts-children"], { numChildren: listChildren(tree, path).length }],
    [statRules["data-length-counts-bytes"], { dataLength: countBytes(node.data) }],
    ...zxids,
    [statRules["ctime-is-the-time-of-the-create"], { ctime: timeAt(state, node.czxid) }],
    [statRules["mtime-is-the-time-of-the-last-set"], { mtime: timeAt(state, node.mzxid) }],
  ]
}

/** The clock of the server is unknown, so times are compared only with each other. */
function timeAt({ log }: StrictZooKeeperState, moment: number): number | FieldMatcher<number> {
  const earlier = (): number => log.findLast(({ time }, at) => at < moment && time !== undefined)?.time ?? 1
  return log[moment]?.time ?? atLeast(earlier())
}

/** Follows a response that has the current stat of a node. */
export function learnStat(
  state: StrictZooKeeperState,
  path: string,
  { version, ctime, mtime }: Partial<StrictTreeResponse>,
): void {
  const node = treeOf(state).nodes[path]
  if (node === undefined || version === undefined) return
  state.isLost ||= version !== node.version
  const created = state.log[node.czxid]
  const changed = state.log[node.mzxid]
  if (created !== undefined) created.time ??= ctime
  if (changed !== undefined) changed.time ??= mtime
}
