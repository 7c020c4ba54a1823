import { type AfterHealing, afterHealing, type Property } from "./property.ts"

/** The properties that have one of the names. The name of a promise in parts selects all its parts. */
export function propertiesNamed<S>(properties: readonly Property<S>[], names: readonly string[]): Property<S>[] {
  const wholes = properties.flatMap((one) => wholeNameOf(one) ?? [])
  return properties.filter(
    (one) => !wholes.includes(one.name) && names.some((name) => name === one.name || name === wholeNameOf(one)),
  )
}

/**
 * The properties, and after them each promise in parts as one promise, which is broken where its first part is.
 * A trace or a bug names one promise, and that can be the whole.
 */
export function withWholes<S>(properties: readonly Property<S>[]): readonly Property<S>[] {
  const parts = properties.filter((one) => one.kind === "afterHealing")
  const wholes = new Map(parts.flatMap(({ partOf }) => (partOf === undefined ? [] : [[partOf.name, partOf]])))
  return [...properties, ...[...wholes.values()].map((whole) => joined(whole, parts))]
}

export const wholeNameOf = <S>(property: Property<S>): string | undefined =>
  property.kind === "afterHealing" ? property.partOf?.name : undefined

function joined<S>(whole: NonNullable<AfterHealing<S>["partOf"]>, all: readonly AfterHealing<S>[]): AfterHealing<S> {
  const parts = all.filter(({ partOf }) => partOf?.name === whole.name)
  return afterHealing({
    ...whole,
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
