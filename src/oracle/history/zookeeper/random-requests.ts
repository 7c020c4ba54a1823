import { parentOf } from "../../../model/zookeeper/data/tree.ts"
import type { SeededRandom } from "../../../support/seeded-random.ts"

type Fields = Readonly<Record<string, unknown>>

/** Generates a read or a write of one of some paths. */
export function drawRequest(random: SeededRandom, paths: readonly string[], watches: boolean, value: string): Fields {
  const path = paths[random.below(paths.length)] as string
  const watch = watches && random.below(2) === 0 ? { watch: true } : {}
  const drawn = random.below(20)
  if (drawn < 6) return { f: "get", path, ...watch }
  if (drawn < 8) return { f: "exists", path, ...watch }
  if (drawn < 9) return { f: "children", path: parentOf(path), ...watch }
  if (drawn < 10) return { f: "sync" }
  if (drawn > 10) return drawWrite(random, path, value)
  const other = paths[random.below(paths.length)] as string
  return { f: "multi", operations: [drawWrite(random, path, value), drawWrite(random, other, value)] }
}

function drawWrite(random: SeededRandom, path: string, value: string): Fields {
  const drawn = random.below(10)
  if (drawn < 3) return { f: "create", path, value }
  if (drawn < 5) return { f: "delete", path }
  return { f: "set", path, value, ...(drawn < 7 && { version: random.below(3) }) }
}
