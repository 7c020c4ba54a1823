// A user's model can have settings, such as its sizes, which `--set` changes. The module then exports the result of
// `withSettings`, which has their defaults and a `build` function that returns the model and its properties. This file
// validates what `build` returns for each set of values, as if the module had exported that.
import { type ModelWithProperties, type OwnSettings, ownSettingsOf } from "../../formats/spec/own-settings.ts"
import { cached } from "../../support/collections.ts"
import { QuorateError, shouldPropagate } from "../../support/errors.ts"
import { markCalls, type UserFunction } from "../process/module-host.ts"
import { type ModuleExports, readExports } from "./module-exports.ts"
import { watchExports } from "./watch-exports.ts"

/** Like `readExports`, also for a module that exports the result of `withSettings`, under any name. */
export function readExportsWithSettings(exports: Readonly<Record<string, unknown>>): ModuleExports {
  const names = Object.keys(exports).filter((name) => ownSettingsOf(exports[name]) !== undefined)
  const [name, second] = names
  if (name === undefined) return readExports(exports)
  const { [name]: defined, ...others } = exports
  const rival = second ?? ["model", "properties"].find((one) => one in others)
  if (rival !== undefined)
    throw new QuorateError(
      "BAD_MODEL",
      `it exports both ${name} and ${rival}. Export only one model with its properties`,
    )
  const { defaults, build } = ownSettingsOf(defined) as OwnSettings
  // `markCalls` and `watchExports` wrap the user's functions, so that the main thread can name one that hangs or exits.
  const read = (values: object): ModuleExports =>
    readExports({ ...others, ...(markCalls(name, build as UserFunction)(values) as object) })
  const byDefault = read(defaults)
  const built = new Map<string, ModelWithProperties>()

  function buildFor(values: object): ModelWithProperties {
    try {
      const { extension } = read(values)
      if (describeNames(extension) !== describeNames(byDefault.extension))
        throw new TypeError(
          "the names of the model and its properties must not depend on the settings. For a property of each node, use alwaysForEach, or leadsTo with each",
        )
      return watchExports(extension) as ModelWithProperties
    } catch (cause) {
      if (shouldPropagate(cause)) throw cause
      const message = cause instanceof Error ? cause.message : String(cause)
      throw new QuorateError("BAD_MODEL", `${name} failed with ${JSON.stringify(values)}: ${message}`, { cause })
    }
  }

  const settings: OwnSettings = {
    defaults,
    build: (values) => cached(built, JSON.stringify(values), () => buildFor(values)),
  }
  return { ...byDefault, extension: { ...byDefault.extension, settings } }
}

const describeNames = ({ model, properties = [] }: ModuleExports["extension"]): string =>
  JSON.stringify([model?.name, ...properties.map(({ name }) => name)])
