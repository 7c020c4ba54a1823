import { QuorateError } from "./errors.ts"
import { formatSuggestion } from "./nearest.ts"

/** Lists the keys of a type. The compiler rejects a list that misses one. */
export type OptionNames<Options> = Readonly<Record<keyof Options, true>>

/** Throws if an option is unknown, because it would be ignored. Returns those that have a value, so that the others get defaults. */
export function checkOptionNames<Options extends object>(
  caller: string,
  options: Options,
  names: OptionNames<NoInfer<Options>>,
): Options {
  if (typeof options !== "object" || options === null || Array.isArray(options)) {
    const found = Array.isArray(options) ? "an array" : String(options)
    throw new QuorateError("USAGE", `${caller}: expected an object of options, found ${found}`)
  }
  const given = Object.entries(options).filter(([, value]) => value !== undefined)
  for (const [name] of given)
    if (!Object.hasOwn(names, name))
      throw new QuorateError(
        "USAGE",
        `${caller}: expected a known option, found ${name}${formatSuggestion(name, Object.keys(names))}`,
      )
  return given.length === Object.keys(options).length ? options : (Object.fromEntries(given) as Options)
}
