import { join } from "node:path"
import { systems } from "../properties/systems.ts"
import { type Bug, isCurrent, type OutOfScopeBug, readCorpus } from "../src/formats/spec/bugs.ts"
import { readTrace } from "../src/formats/trace/read.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { isObstacle } from "../tools/real/reproduce/plan.ts"
import { planOrSubstitute } from "../tools/real/reproduce/substitute.ts"

/** The bugs that a current release has. */
export function listCurrentEntries(): readonly (Bug | OutOfScopeBug)[] {
  const { bugs, outOfScope } = readCorpus(join(packageRoot, "spec/bugs"))
  return [...bugs, ...outOfScope].filter(isCurrent)
}

/** Those that a model shows. */
export const listCurrentBugs = (): readonly Bug[] => listCurrentEntries().filter((entry) => "document" in entry)

/** What `quorate replay ID --real` decides before it starts a server: the release that it would run, or why it runs none. */
export function planReproduction({ id }: Bug): { readonly release: string } | { readonly because: string } {
  const file = `traces/bugs/${id}.yaml`
  const { plan } = planOrSubstitute({ ...readTrace(join(packageRoot, file), systems), file })
  if (!isObstacle(plan)) return { release: plan.cluster.release }
  return { because: plan.step === null ? plan.reason : `Step ${plan.step}: ${plan.reason}` }
}
