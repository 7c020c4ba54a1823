import { needsAnItem, type Property, type Sometimes, type Where } from "./property.ts"

/** The same property, but it is not checked in some states. Such a state also ends the wait of a `leadsTo`. Goals stay as they are. */
export function unless<S>(given: Property<S>, isExempt: (state: S) => boolean): Property<S> {
  const property = { ...given, isSkipped: (state: S) => isExempt(state) || given.isSkipped?.(state as never) === true }
  const guarded = (broken: (state: S) => Where | null) => (state: S) => (isExempt(state) ? null : broken(state))
  switch (property.kind) {
    case "always": {
      const { broken, parts } = property
      return {
        ...property,
        broken: guarded(broken),
        ...(parts && { parts: (initial) => parts(initial).map(guarded) }),
        ...(needsAnItem(property) && {
          exercisedBy: withoutExemptItems(property.exercisedBy as Sometimes<S>, isExempt),
        }),
      }
    }
    case "alwaysNext":
      return {
        ...property,
        broken: (before, after, step) => (isExempt(after) ? null : property.broken(before, after, step)),
      }
    case "afterHealing":
      return { ...property, broken: guarded(property.broken) }
    case "leadsTo": {
      const { whenever, eventually } = property
      return {
        ...property,
        whenever: whenever === "initially" ? whenever : (state, member) => !isExempt(state) && whenever(state, member),
        eventually: (state, member) => isExempt(state) || eventually(state, member),
      }
    }
    default:
      return given
  }
}

/**
 * `alwaysForEach` makes invariants that list items with `each`, such as the brokers, and any item exercises them (`needsAnItem`). The
 * items of an exempt state are not checked, and `each` need not work there. So only the other states count for that situation.
 */
const withoutExemptItems = <S>(anItem: Sometimes<S>, isExempt: (state: S) => boolean): Sometimes<S> => ({
  ...anItem,
  reached: (before, after, step) =>
    [after, before].some((state) => !isExempt(state) && anItem.reached(state, state, step)),
})
