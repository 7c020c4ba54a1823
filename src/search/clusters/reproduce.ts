import { retrace } from "../../engine/index.ts"
import type { ClusterBuilder, ClusterSpec, SearchFinding } from "./build.ts"

/**
 * The finding in a changed cluster, if its steps violate the property there too. It keeps `shrunkFrom`, its length
 * before any shrinking.
 */
export function reproduceIn(
  build: ClusterBuilder,
  { spec, violation }: SearchFinding,
  change: Partial<ClusterSpec>,
): SearchFinding | undefined {
  const changed = { ...spec, ...change }
  const cluster = build(changed)
  const again = cluster && retrace(cluster.model, cluster.properties, violation)
  const { shrunkFrom } = violation
  return again && { spec: changed, violation: { ...again, ...(shrunkFrom !== undefined && { shrunkFrom }) } }
}
