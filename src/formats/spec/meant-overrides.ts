import { QuorateError } from "../../support/errors.ts"
import { list } from "../../support/nearest.ts"
import { dotted, type Path } from "../../support/problem.ts"
import { type Shape, shapeOf } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import { asMeant, fieldsAt } from "./as-meant.ts"
import { targetOf, translated } from "./known-settings.ts"
import type { Override } from "./overrides.ts"
import { targetOfSet } from "./set-path.ts"
import type { KnownSetting, System } from "./system.ts"

/** Overrides with the paths and values of the configuration, and notes for the user. */
export interface Meant {
  readonly overrides: readonly Override[]
  readonly notes: readonly string[]
}

/** Overrides as they were meant: their paths may have the names of topics and of Kafka's own settings in them. */
export function meantOverrides(system: System, config: unknown, overrides: readonly Override[]): Meant {
  if (typeof overrides.every !== "function" || !overrides.every((one) => Array.isArray(one?.path)))
    throw new QuorateError("USAGE", 'overrides: expected a list such as [parseOverride("kafka.brokers=5")]')
  const shape = shapeOf(system.config)
  const settings = system.knownSettings ?? []
  const notes: string[] = []
  // Each is read in the configuration that those before it have made, which may have other topics.
  const now = structuredClone(config) as Record<string, unknown>
  const meant = overrides.flatMap((one) => {
    // Left for validation to reject, because assigning this key would pollute the prototype.
    if (one.path.includes("__proto__")) return [one]
    const { path, found } = targetOfSet(dotted(one.path), { shape, settings, config: now, value: one.value })
    const all = found === undefined ? [{ ...one, path }] : borrowed(found.setting, path, one, now)
    if (all.length > 1)
      notes.push(
        `--set ${one.text} is for all ${String(all[0]?.path.at(-3))}: ${list(all.map((each) => String(each.path.at(-2))))}`,
      )
    const read = all.map((each) => ({ ...each, value: valueAt(each, shape, system) }))
    for (const each of read) fieldsAt(now, each.path.slice(0, -1))[String(each.path.at(-1))] = each.value
    return read
  })
  return { overrides: meant, notes }
}

/** A setting of the real system as overrides of ours; several where it is for every topic. */
function borrowed(setting: KnownSetting, part: Path, one: Override, config: unknown): readonly Override[] {
  const value = setting.gather === undefined ? translated(setting, one.value) : undefined
  if (setting.is === undefined || value === undefined)
    throw new QuorateError(
      "BAD_SPEC",
      `--set ${one.text}: expected a known key, found ${dotted(one.path)}; ${setting.says}`,
    )
  return everyPath(targetOf(setting, part), config).map((path) => ({ ...one, path, value }))
}

function everyPath(path: Path, config: unknown): readonly Path[] {
  const star = path.indexOf("*")
  if (star < 0) return [path]
  const all = partAt(config, path.slice(0, star))
  const names = typeof all === "object" && all !== null ? Object.keys(all) : []
  return names.map((name) => [...path.slice(0, star), name, ...path.slice(star + 1)])
}

/** Normalises a value as if a scenario file had it at this path. */
function valueAt({ text, path, value }: Override, shape: Shape, { knownSettings = [] }: System): unknown {
  const at = ["config", ...path]
  const document = {
    file: text,
    data: at.reduceRight((inner: unknown, key) => ({ [key]: inner }), value),
    place: () => ({ line: 1, column: 1 }),
    typed: (one: Path) =>
      one.length === at.length && typeof value === "number" ? text.slice(text.indexOf("=") + 1).trim() : undefined,
  }
  return partAt(asMeant(document, { type: "object", properties: { config: shape } }, knownSettings).data, at)
}
