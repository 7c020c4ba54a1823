import { type AfterHealing, afterHealing, type Property } from "./property.ts"

/**
 * Selects properties by name, as `--property` does. The name of a parent property selects all its parts.
 * @example propertiesNamed(kafkaProperties, ["cluster-heals"])
 */
export function propertiesNamed<S>(properties: readonly Property<S>[], names: readonly string[]): Property<S>[] {
  const parents = properties.flatMap((one) => parentNameOf(one) ?? [])
  return properties.filter(
    (one) => !parents.includes(one.name) && names.some((name) => name === one.name || name === parentNameOf(one)),
  )
}

/** Whether `names` has the name of the property, or that of its parent. */
export const isAmong = <S>(property: Property<S>, names: readonly string[]): boolean =>
  propertiesNamed([property], names).length > 0

/**
 * The properties, followed by each parent property, which reports the first violation among its parts. A trace or a bug
 * names one property, and that can be a parent.
 */
export function withParentProperties<S>(properties: readonly Property<S>[]): readonly Property<S>[] {
  const parts = properties.filter((one) => one.kind === "afterHealing")
  const parents = new Map(parts.flatMap(({ partOf }) => (partOf === undefined ? [] : [[partOf.name, partOf]])))
  return [...properties, ...[...parents.values()].map((parent) => joinParts(parent, parts))]
}

export const parentNameOf = <S>(property: Property<S>): string | undefined =>
  property.kind === "afterHealing" ? property.partOf?.name : undefined

function joinParts<S>(
  parent: NonNullable<AfterHealing<S>["partOf"]>,
  all: readonly AfterHealing<S>[],
): AfterHealing<S> {
  const parts = all.filter(({ partOf }) => partOf?.name === parent.name)
  return afterHealing({
    ...parent,
    cites: [...new Set(parts.flatMap(({ cites = [] }) => cites))],
    broken(state) {
      for (const part of parts) {
        const where = part.broken(state)
        if (where !== null) return where
      }
      return null
    },
  })
}
