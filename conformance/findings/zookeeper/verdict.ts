import type { FindingResult } from "../finding.ts"

/** Each server must have all acknowledged nodes, and none that its leader lacks. `served` has the paths by server id. */
export function judgeNodes(
  served: ReadonlyMap<number, readonly string[]>,
  leader: number,
  acknowledged: readonly string[],
): Pick<FindingResult, "isViolated" | "result"> {
  const committed = new Set([...acknowledged, ...(served.get(leader) ?? [])])
  const violations = [...served].flatMap(([id, paths]) => [
    ...acknowledged
      .filter((path) => !paths.includes(path))
      .map((path) => `violated: server ${id} lacks ${path}, which was acknowledged.`),
    ...paths
      .filter((path) => !committed.has(path))
      .map((path) => `violated: server ${id} serves ${path}, which its leader does not have.`),
  ])
  const isViolated = violations.length > 0
  const verdict = isViolated
    ? violations
    : ["allowed: each server has the acknowledged nodes, and none that its leader lacks."]
  const listing = [...served].map(([id, paths]) => `  server ${id} serves ${paths.join(" ")}`)
  return { isViolated, result: [...verdict, ...listing] }
}
