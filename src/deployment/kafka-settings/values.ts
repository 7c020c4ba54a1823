// Parses and validates the value of a Kafka setting as Kafka's ConfigDef does.

/** In the order of Kafka's `ConfigType`. */
export const types = [
  "unknown",
  "boolean",
  "string",
  "int",
  "short",
  "long",
  "double",
  "list",
  "class",
  "password",
] as const

/** The values that a setting takes. */
export interface AllowedSettingValues {
  readonly type: (typeof types)[number]
  /** Words, forms and ranges, with `|` between them. If it is empty, all values of the type are valid. */
  readonly valid: string
}

const bits: Partial<Record<AllowedSettingValues["type"], number>> = { short: 16, int: 32, long: 64 }

/** The placeholders that `valid` can contain, each with the pattern of the values that it stands for. */
const forms: ReadonlyMap<string, RegExp> = new Map([
  ["PARTITION:BROKER", /^(\d+:\d+)?$/],
  ["SELECTOR=PATTERN", /^client_((instance_)?id|software_(name|version)|source_(address|port)) *=[^=]+$/],
  ["VERSION", /^(0\.(8\.[0-2]|9\.0|10\.[0-2]|11\.0)|1\.[01]|2\.[0-8]|3\.\d)(-IV\d|\..*)?$/],
  ["by_duration:DURATION", /^by_duration:P(?=.)(\d+D)?(T(?=.)(\d+H)?(\d+M)?(\d+(\.\d*)?S)?)?$/i],
])

/** A range is `1..9`, `1..` or `..9`, and includes its ends. */
export function isInRange(value: number, range: string): boolean {
  const [least, most] = range.split("..")
  return (!least || value >= Number(least)) && (!most || value <= Number(most))
}

/** The items of a list setting. */
export const splitList = (list: string): readonly string[] =>
  list.trim() === "" ? [] : list.split(",").map((item) => item.trim())

/** A value as Kafka prints it after parsing (ConfigDef.parseType). Undefined if it is not of the type. */
export function normalizeValue({ type }: AllowedSettingValues, given: string): string | undefined {
  const text = given.trim()
  const width = bits[type]
  if (width !== undefined)
    return /^[+-]?\d+$/.test(text) && BigInt.asIntN(width, BigInt(text)) === BigInt(text)
      ? `${BigInt(text)}`
      : undefined
  if (type === "boolean") return /^(true|false)$/.exec(text.toLowerCase())?.[0]
  if (type === "double")
    return /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?[df]?$/i.test(text)
      ? formatJavaDouble(Number.parseFloat(text))
      : undefined
  return type === "list" ? splitList(text).join() : text
}

function formatJavaDouble(value: number): string {
  const isPlain = value === 0 || (Math.abs(value) >= 1e-3 && Math.abs(value) < 1e7)
  return (isPlain ? `${value}` : value.toExponential().replace(/e\+?/, "E")).replace(/^-?\d+(?=E|$)/, "$&.0")
}

/** Says what is expected, unless the value is valid. */
export function validateValue(name: string, values: AllowedSettingValues, given: string | null): string | undefined {
  const text = given === null ? undefined : normalizeValue(values, given)
  return text !== undefined && isValid(values, text)
    ? undefined
    : `${name}: expected ${describeExpected(values)}, found ${given}`
}

function isValid({ type, valid }: AllowedSettingValues, text: string): boolean {
  const fits = (item: string, choice: string): boolean => {
    if (choice.includes("..")) return isInRange(Number(item), choice)
    // `*` is valid only as the whole value, not as one item of a list.
    return forms.get(choice)?.test(item) ?? choice === (choice === "*" ? text : item)
  }
  const items = type === "list" ? splitList(text) : [text]
  return valid === "" || items.every((item) => valid.split("|").some((choice) => fits(item, choice)))
}

/** The valid values in words, such as "true or false". */
export function describeExpected({ type, valid }: AllowedSettingValues): string {
  const width = bits[type]
  const number = width ? "a whole number" : "a number"
  if (type === "boolean") return "true or false"
  if (valid === "") return width ? `${number} of up to ${width} bits` : `a ${type}`
  const choices = valid.split("|").map((choice) => {
    const [least, most] = choice.split("..")
    return most === undefined
      ? choice
      : `${number} ${least ? `from ${least}` : "up"} to ${most || 2n ** BigInt((width ?? 64) - 1) - 1n}`
  })
  return `${type === "list" ? "a list of " : ""}${choices.join(" or ")}`
}
