import { annotationOf, type Resource } from "./inventory.ts"
import { idIn, numberIn } from "./parts.ts"

/**
 * The node ids of the pools of one cluster (strimzi-kafka-operator, `NodeIdAssignor.java`). A pool keeps those in its status. New
 * ones come from its annotation, and then from the lowest free numbers. Pools are served in the order of their names.
 */
export function idsOfPools(pools: readonly Resource[]): ReadonlyMap<Resource, readonly number[]> {
  const current = (pool: Resource): readonly number[] =>
    pool.root.at("status", "nodeIds")?.items.map((id) => idIn(id, "nodeIds", 0)) ?? []
  const inUse = new Set(pools.flatMap(current))
  let lowest = 0
  const assigned = pools
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((pool) => {
      const replicas = numberIn(pool.root.at("spec", "replicas"), "replicas", pool)
      const ids = new Set(current(pool))
      for (const [from, to] of rangesIn(pool, "strimzi.io/remove-node-ids"))
        for (const id of [...ids].sort((a, b) => (from <= to ? a - b : b - a)))
          if (ids.size > replicas && id >= Math.min(from, to) && id <= Math.max(from, to)) ids.delete(id)
      const add = (id: number): void => {
        if (!inUse.has(id)) ids.add(id)
        inUse.add(id)
      }
      for (const [from, to] of rangesIn(pool, "strimzi.io/next-node-ids"))
        for (let step = 0; step <= Math.abs(to - from) && ids.size < replicas; step += 1)
          add(from + step * Math.sign(to - from))
      for (; ids.size < replicas; lowest += 1) add(lowest)
      return [pool, [...ids].sort((a, b) => a - b).slice(0, replicas)] as const
    })
  return new Map(assigned)
}

/** A list such as `[3, 10-20, 40-30]`. Strimzi ignores one that it cannot read (`NodeIdRange.java`). */
function rangesIn(pool: Resource, annotation: string): readonly (readonly [number, number])[] {
  const text = annotationOf(pool, annotation)?.text?.replaceAll(/\s/g, "") ?? ""
  const ranges = text
    .slice(1, -1)
    .split(",", 1000)
    .map((item) => /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(item))
  if (!text.startsWith("[") || ranges.includes(null)) return []
  return ranges.map((range) => [Number(range?.[1]), Number(range?.[2] ?? range?.[1])])
}
