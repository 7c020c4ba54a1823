import * as z from "zod"
import { describeKey, type EffectConditions, type KeyDescription } from "./key-description.ts"

/** What a value of a choice stands for, with the words that users read. */
const meanings = {
  /** The newest release does this by default. In a published specification, the specification does. */
  current: "current",
  /** A user can choose it: in the real system, in its surroundings, or as the model's level of detail. */
  setting: "a setting",
  older: "an older release",
  /** A bug that no release has: made up to test a property, found between two releases, or found in another product. */
  wrong: "wrong",
  unreleased: "a fix that no release has",
} as const

type Label = keyof typeof meanings

/**
 * A behaviour that can be chosen: each value with its label. The first value is the default. Returns the schema of its key. For
 * the reference and the reports, the schema also carries the `labels`, and the same in words as `labelled`.
 */
export function choice<const Value extends string>(
  labels: Readonly<Record<Value, Label>>,
  description: KeyDescription,
  conditions?: EffectConditions,
): z.ZodDefault<z.ZodEnum<{ [Name in Value]: Name }>> {
  const values = Object.keys(labels) as [Value, ...Value[]]
  const labelled = Object.entries(meanings)
    .map(([label, meaning]) => [values.filter((value) => labels[value] === label).join(", "), meaning])
    .flatMap(([names, meaning]) => (names === "" ? [] : [`${names} (${meaning})`]))
    .join("; ")
  const described = describeKey(description, conditions)
  return z
    .enum(values)
    .default(values[0] as z.output<z.ZodEnum<{ [Name in Value]: Name }>>)
    .meta({ ...described, description: `${described.description} Values: ${labelled}.`, labels, labelled })
}
