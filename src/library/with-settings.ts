import { customOrigin, withOrigin } from "../formats/spec/model-origin.ts"
import {
  type ModelWithProperties,
  type OwnSettings,
  ownSettingsKey,
  type SettingValues,
  toSettingsSchema,
} from "../formats/spec/own-settings.ts"
import { isPlainRecord, mapValues } from "../support/collections.ts"
import { QuorateError } from "../support/errors.ts"
import { checkOptionNames } from "../support/known-options.ts"

/** The types of the settings with these defaults. */
type Settings<D> = { readonly [K in keyof D]: D[K] extends boolean ? boolean : D[K] extends number ? number : string }

/**
 * Defines a model with settings, such as its sizes. Export the result from a module, and `--set nodes=5` changes a setting. In a
 * test, call it with the settings that differ. Traces store the settings.
 *
 * @example
 * export const election = withSettings({ nodes: 3 }, ({ nodes }) => ({ model: modelOf(nodes), properties: [oneLeader(nodes)] }))
 * const { model, properties } = election({ nodes: 5 })
 */
export function withSettings<D extends SettingValues, S extends object>(
  defaults: D,
  define: (settings: Settings<D>) => ModelWithProperties<S>,
): (settings?: Partial<Settings<D>>) => ModelWithProperties<S> {
  if (!isPlainRecord(defaults) || typeof define !== "function" || define.length === 0)
    throw new QuorateError(
      "BAD_MODEL",
      "withSettings takes the defaults, and a function of the settings: withSettings({ nodes: 3 }, ({ nodes }) => ({ model, properties }))",
    )
  const schema = toSettingsSchema(defaults)
  const settings: OwnSettings = { defaults, build: (values) => build(values) as unknown as ModelWithProperties }

  function build(given: object = {}): ModelWithProperties<S> {
    const parsed = schema.safeParse(
      checkOptionNames(
        "withSettings",
        given,
        mapValues(defaults, () => true as const),
      ),
    )
    const [issue] = parsed.error?.issues ?? []
    if (issue !== undefined) throw new QuorateError("USAGE", `withSettings: ${issue.path.join(".")}: ${issue.message}`)
    const defined = define(parsed.data as Settings<D>)
    if (!isPlainRecord(defined?.model) || !Array.isArray(defined.properties))
      throw new QuorateError("BAD_MODEL", "withSettings: its function must return { model, properties }")
    // The origin records these settings as the model's configuration, so that a trace can store them.
    const model = withOrigin({ ...defined.model }, { ...customOrigin(defined.model, settings), config: parsed.data })
    return { ...defined, model }
  }

  // Under this key, the loader of `--module` finds the defaults and the function that builds the model.
  return Object.assign(build, { [ownSettingsKey]: settings })
}
