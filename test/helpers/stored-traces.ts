import { join } from "node:path"
import { createMutantCheck, type PropertyMutant, propertyMutants } from "../../properties/mutants/index.ts"
import { systems } from "../../properties/systems.ts"
import { planTraces } from "../../src/commands/bugs/trace-plan.ts"
import { parseOverride } from "../../src/formats/spec/overrides.ts"
import { type Judgement, judgeTrace } from "../../src/formats/trace/judge.ts"
import { readTrace } from "../../src/formats/trace/read.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { partAt } from "../../src/support/validate.ts"

const models = propertyMutants.map(({ system }) => system)

/** Each mutant, with the file of its trace. */
export const mutantTraces = planTraces(packageRoot, { mutants: propertyMutants, bugs: [] }, models).mutants

/** Replays a stored trace with the values that some keys have in another configuration, as `replay --set` does. */
export function replayWith(file: string, keys: readonly string[] = [], config?: unknown): Judgement["kind"] {
  const overrides = keys.map((key) => parseOverride(`${key}=${JSON.stringify(partAt(config, key.split(".")))}`))
  return judgeTrace(readTrace(join(packageRoot, file), systems, overrides)).kind
}

/** Whether the trace of a mutant no longer violates its property without the bug. */
export function isFixedWithoutBug(mutant: PropertyMutant, file: string): boolean {
  const { system, config, model, property } = createMutantCheck(mutant, "right")
  if (system.name === mutant.system) return replayWith(file, Object.keys(mutant.set), config) === "fixed"
  // The fix is another published specification, in which a step of the trace may be impossible.
  return judgeTrace({ ...readTrace(join(packageRoot, file), systems), model, property }).kind !== "violated"
}
