import { existsSync, readdirSync } from "node:fs"
import { join } from "node:path"
import { withParentProperties } from "../../engine/index.ts"
import { listLaterChoices } from "../../formats/baseline/later-choices.ts"
import { type RuleChoice, ruleChoicesIn } from "../../formats/spec/choices.ts"
import type { System } from "../../formats/spec/system.ts"
import { judgeTrace } from "../../formats/trace/judge.ts"
import { buildTrace, type Trace } from "../../formats/trace/read.ts"
import { partAt } from "../../support/validate.ts"
import { readDocument } from "../../support/yaml/document.ts"
import { buildChangedModel, withCurrentValues } from "./rule-change.ts"
import type { ViolationSummary } from "./violations.ts"

/** A trace of `traces/` that violates its property because of rules that are not the current ones. */
export interface MutantTrace extends ViolationSummary {
  /** Its path within the package. */
  readonly file: string
  readonly system: System
  readonly config: unknown
  /** The changed rules and their values, by the id of the rule. */
  readonly set: Readonly<Record<string, string>>
}

/**
 * Replays the traces of mutants and published bugs in `traces/`. In each, one changed rule, or several together, violate a
 * property of a small scenario. That takes long, so `isWanted` can leave out a trace by its model and its property.
 */
export function readMutantTraces(
  root: string,
  systems: readonly System[],
  isWanted: (model: unknown, property: unknown) => boolean = () => true,
): readonly MutantTrace[] {
  const folder = join(root, "traces")
  const files = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: "utf8" }) : []
  return files
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => file.replaceAll("\\", "/"))
    .toSorted()
    .flatMap((file) => {
      const document = readDocument(join(folder, file), "BAD_TRACE")
      if (!isWanted(partAt(document.data, ["model"]), partAt(document.data, ["property"]))) return []
      const written = buildTrace(document, systems, [], root)
      const hasChanges = Object.keys(findChangedRules(written.system, written.config)).length > 0
      const violating = hasChanges ? withoutLaterChoices(written) : undefined
      if (violating === undefined) return []
      const { property, data, system, config } = violating
      const set = findChangedRules(system, config)
      if (Object.keys(set).length === 0) return []
      const length = data.steps.length
      return [
        {
          file: `traces/${file}`,
          property: property.name,
          length,
          shortest: data.found?.shortest === true,
          system,
          config,
          set,
        },
      ]
    })
}

/**
 * An old trace has the former value of each choice that was added after it. Most of these have no part in its
 * violation. They get their current value, so that they count as changed rules only if the trace needs them. `before`
 * is that former value, and `values[0]` is the current one. Returns nothing if the trace does not violate its property.
 */
function withoutLaterChoices(trace: Trace): Trace | undefined {
  const later = listLaterChoices(trace.system).filter(
    ({ path, values, before }) => before !== values[0] && partAt(trace.config, path) === before,
  )
  const current = later.length === 0 ? undefined : withCurrent(trace, later)
  if (current !== undefined) return current
  if (judgeTrace(trace).kind !== "violated") return undefined
  return later.reduce((known, rule) => withCurrent(known, [rule]) ?? known, trace)
}

/** The trace with the current values of some choices, if all its steps still run and violate its property. */
function withCurrent(trace: Trace, rules: readonly RuleChoice[]): Trace | undefined {
  const config = withCurrentValues(trace.system, trace.config, rules)
  const built = buildChangedModel(trace.system, config, null)
  // A trace can name a parent property, such as `cluster-heals`, which stands for several others.
  // `withParentProperties` adds the parents.
  const property = withParentProperties(built?.properties ?? []).find(({ name }) => name === trace.property.name)
  if (built === undefined || property === undefined) return undefined
  const changed = { ...trace, config, model: built.model, property }
  return judgeTrace(changed).kind === "violated" ? changed : undefined
}

function findChangedRules(system: System, config: unknown): Readonly<Record<string, string>> {
  const changed = ruleChoicesIn(system, config).filter(({ path, values }) => partAt(config, path) !== values[0])
  return Object.fromEntries(changed.map(({ id, path }) => [id, String(partAt(config, path))]))
}
