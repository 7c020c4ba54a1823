/**
 * Resolves the key of a `--set KEY=VALUE` to a place in the configuration. The key can use the model's names, Kafka's
 * own setting names, or both, as in `kafka.topics.orders.min.insync.replicas`. A dot may separate keys or be part of a
 * name, so the schema and the existing topics decide how the text is split.
 */
import { isRecord } from "../../support/collections.ts"
import { normaliseName } from "../../support/nearest.ts"
import type { DataPath } from "../../support/problem.ts"
import { keysAt, type SchemaShape, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import { type FoundSetting, findKnownSetting, listCalled } from "./known-settings.ts"
import type { KnownSetting } from "./system.ts"

/** What the text before the `=` of a `--set` leads to: a place in the configuration, or a setting of the real system in a part of it. */
interface Target {
  readonly path: DataPath
  readonly found?: FoundSetting
  /** The name of that setting as it was written. */
  readonly key?: string
}

/** What a search for a path goes by. */
interface Definition {
  readonly shape: SchemaShape
  readonly settings: readonly KnownSetting[]
  /** The configuration as it is, which knows the names of topics. */
  readonly config: unknown
  /** What is to be put there. */
  readonly value: unknown
}

/**
 * Where a dotted path leads. Names of topics and of Kafka's settings have dots too, as in `kafka.topics.com.acme.orders.partitions`,
 * so every way to take the path apart is tried; one that goes through a topic which exists is preferred, then the longest.
 * A path that leads nowhere is taken apart at each dot, and at a new topic before the last one.
 */
export function resolveSetPath(text: string, definition: Definition): Target {
  const words = text.split(".").map((word) => word.trim())
  const found = listTargets(words, [], definition).filter((one) => isFor(one, definition))
  const known = ({ path }: Target): number =>
    path.filter((_, end) => partAt(definition.config, path.slice(0, end + 1)) !== undefined).length
  const [best] = found.toSorted((a, b) => known(b) - known(a) || b.path.length - a.path.length)
  return best ?? findSettingAnywhere(text, definition.settings) ?? { path: splitUnknownPath(words, [], definition) }
}

/**
 * Whether the value can stand at a target. A map with fixed keys, such as one topic, takes only a map or null. So
 * `kafka.topics.orders.partitions=2` does not create a topic called `orders.partitions`.
 */
function isFor({ path, found }: Target, { shape, value }: Definition): boolean {
  const takesFields = shapesAt(shape, path).every(
    ({ type, additionalProperties: any }) => type === "object" && typeof any !== "object",
  )
  return found !== undefined || value === null || isRecord(value) || !takesFields
}

/** A setting of the real system without the part that it belongs to: `--set min.insync.replicas=1`. */
function findSettingAnywhere(text: string, settings: readonly KnownSetting[]): Target | undefined {
  const setting = listCalled(settings, text).find((one) => !one.in.includes("*"))
  return setting === undefined ? undefined : { path: setting.in.split("."), found: { setting, number: "" }, key: text }
}

function listTargets(words: readonly string[], at: DataPath, definition: Definition): readonly Target[] {
  if (words.length === 0) return [{ path: at }]
  const { shape, settings } = definition
  const own = keysAt(shape, at)
  const isOpen = isOpenAt(shape, at)
  const found = findKnownSetting(settings, at, words.join("."))
  if (found?.setting.takes?.(definition.value)) return [{ path: at, found, key: words.join(".") }]
  return [
    ...words.flatMap((_, index) => {
      const name = words.slice(0, index + 1).join(".")
      const key = isOpen || own.includes(name) ? name : own.find((one) => normaliseName(one) === normaliseName(name))
      const isItem = index === 0 && /^\d+$/.test(name) && shapesAt(shape, at).some(({ items }) => items !== undefined)
      return key !== undefined || isItem ? listTargets(words.slice(index + 1), [...at, key ?? name], definition) : []
    }),
    ...(found === undefined ? [] : [{ path: at, found, key: words.join(".") }]),
  ]
}

const isOpenAt = (shape: SchemaShape, at: DataPath): boolean =>
  shapesAt(shape, at).some(({ additionalProperties }) => typeof additionalProperties === "object")

/** The path of a text that has an error somewhere: the names of topics are kept whole, so that the message is about the rest. */
function splitUnknownPath(words: readonly string[], at: DataPath, definition: Definition): DataPath {
  const [first, ...rest] = words
  if (first === undefined) return at
  if (!isOpenAt(definition.shape, at) || rest.length === 0) return splitUnknownPath(rest, [...at, first], definition)
  const names = words.map((_, index) => words.slice(0, index + 1).join("."))
  const name = names.findLast((one) => partAt(definition.config, [...at, one]) !== undefined) ?? names.at(-2) ?? first
  return splitUnknownPath(words.slice(name.split(".").length), [...at, name], definition)
}
