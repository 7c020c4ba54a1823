/** By key, its value. `true` stands for a key that is present, or for a budget above 0. */
type KeyValues = Readonly<Record<string, string | true>>

/** When a key of a configuration has an effect. A check prints a note if a scenario sets the key where it has none. */
export interface EffectConditions {
  readonly onlyWith?: KeyValues
  readonly notWith?: KeyValues
}

/** One condition, in the form in which a check reads it from the schema. */
interface KeyCondition {
  readonly key: string
  readonly value?: string
  readonly isRequired: boolean
}

/** What a key means. Its conditions are appended as a sentence, unless this is a function that places them. */
export type KeyDescription = string | ((conditions: string) => string)

/** The metadata of a key's schema. Checks read `conditions`, and users read the same in `description`. */
export type KeyMetadata = { readonly description: string; readonly conditions?: readonly KeyCondition[] }

/** @example z.int().meta(describeKey("The number of voters.", { notWith: { grain: "log" } })) */
export function describeKey(description: KeyDescription, { onlyWith, notWith }: EffectConditions = {}): KeyMetadata {
  const conditions = [...listConditions(onlyWith, true), ...listConditions(notWith, false)]
  const clause = conditions.map(formatCondition).join(", and ")
  if (typeof description === "function") return { description: description(clause), conditions }
  if (conditions.length === 0) return { description }
  return { description: `${description} ${capitalize(clause)}.`, conditions }
}

export const capitalize = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`

const listConditions = (values: KeyValues | undefined, isRequired: boolean): readonly KeyCondition[] =>
  Object.entries(values ?? {}).map(([key, value]) => ({ key, ...(value !== true && { value }), isRequired }))

const formatCondition = ({ key, value, isRequired }: KeyCondition): string =>
  `${isRequired ? "only" : "not"} with \`${key}${value === undefined ? "" : `: ${value}`}\``
