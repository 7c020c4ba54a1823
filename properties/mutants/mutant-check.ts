import { type Model, type Property, withParentProperties } from "../../src/engine/index.ts"
import { invariant } from "../../src/support/errors.ts"
import { systems } from "../systems.ts"
import type { PropertyMutant } from "./mutant.ts"

/** A model, with the one property to check. */
export interface MutantCheck {
  readonly system: (typeof systems)[number]
  /** The complete configuration. */
  readonly config: unknown
  readonly model: Model<object>
  readonly property: Property<object>
}

/** The model in which the property is violated, or the same with the right behaviour. */
export function createMutantCheck(
  { property: name, system: wrongSystem, rightSystem, config, set }: PropertyMutant,
  side: "wrong" | "right",
): MutantCheck {
  const systemName = side === "right" ? (rightSystem ?? wrongSystem) : wrongSystem
  const system = systems.find((each) => each.name === systemName)
  invariant(system, `no system ${systemName}`)
  let given = config
  if (side === "wrong") for (const override of Object.entries(set)) given = withValue(given, override)
  const parsed = system.config.parse(given)
  const property = [...withParentProperties(system.properties(parsed)), ...(system.unpromised?.(parsed) ?? [])].find(
    (each) => each.name === name,
  )
  invariant(property, `no property ${name}`)
  return { system, config: parsed, model: system.model(parsed), property }
}

/** A configuration with a new value at a path like `kafka.truncation`. */
function withValue(config: PropertyMutant["config"], [path, value]: [string, unknown]): PropertyMutant["config"] {
  const [first = "", ...rest] = path.split(".")
  if (rest.length === 0) return { ...config, [first]: value }
  return { ...config, [first]: withValue((config[first] ?? {}) as PropertyMutant["config"], [rest.join("."), value]) }
}
