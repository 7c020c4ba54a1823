import { existsSync } from "node:fs"
import { join } from "node:path"
import { readTrace, type Trace } from "../../../src/formats/trace/read.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { isObstacle, type ReproductionObstacle, type ReproductionPlan } from "./plan.ts"
import { createPlan } from "./planner.ts"
import { renumberPartitions } from "./renumber.ts"

/** A plan or an obstacle, and the trace that it is about. */
export interface PlannedTrace {
  readonly trace: Trace
  readonly plan: ReproductionPlan | ReproductionObstacle
}

/**
 * The plan of a trace. If the shortest trace of a bug cannot run on real servers, `traces/real` may have a longer one
 * of the same bug.
 */
export function planOrSubstitute(written: Trace, release?: string): PlannedTrace {
  const { trace: given, notes } = renumberPartitions(written)
  const own = createPlan(given, release)
  const plan = notes.length === 0 ? own : { ...own, notes: [...notes, ...(own.notes ?? [])] }
  const trace = isObstacle(plan) ? findSubstitute(given) : undefined
  if (trace === undefined) return { trace: given, plan }
  const other = createPlan(trace, release)
  const note = `This trace is used instead of ${given.file}, the shortest trace of the same bug, which cannot run on real servers.`
  return { trace, plan: { ...other, notes: [note, ...(other.notes ?? [])] } }
}

function findSubstitute({ file, system, overrides }: Trace): Trace | undefined {
  const name = /^traces\/bugs\/([\w-]+\.yaml)$/.exec(file)?.[1]
  const other = `traces/real/${name}`
  if (name === undefined || overrides.length > 0 || !existsSync(join(packageRoot, other))) return undefined
  return { ...readTrace(join(packageRoot, other), [system]), file: other }
}
