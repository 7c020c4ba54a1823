import type { Path, Tree } from "../../model/zookeeper/state.ts"

/** `String.hashCode`, spread as `HashMap` does. */
function javaHash(text: string): number {
  const hash = text.split("").reduce((sum, unit) => (Math.imul(sum, 31) + unit.charCodeAt(0)) | 0, 0)
  return hash ^ (hash >>> 16)
}

/** ZooKeeper lists children in the order of a Java `HashSet`. A sorted list would hide the bug of a lock that forgets to sort. */
export function inHashOrder(names: readonly string[], parent: Path, { nodes }: Tree): readonly string[] {
  const buckets = Math.max(8, 2 ** Math.ceil(Math.log2(names.length / 0.75)))
  const created = (name: string): number => nodes[`${parent === "/" ? "" : parent}/${name}`]?.czxid ?? 0
  return names
    .map((name) => ({ name, bucket: javaHash(name) & (buckets - 1) }))
    .sort((a, b) => a.bucket - b.bucket || created(a.name) - created(b.name))
    .map(({ name }) => name)
}
