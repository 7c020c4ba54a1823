// Defines what exercises a property: a situation without which the property says nothing.
//
// 1. A situation is the occasion for a violation, and not the violation. So correct rules reach it too.
// 2. It names only faults and requests, because `prompt` merges other steps. It reads the effect of those from the state.
// 3. It is evaluated only where its property is named. The situations of `situations.ts` are counted in every check.

import { type Sometimes, sometimes } from "../src/engine/property.ts"

export const onDemand = <S>(situation: Sometimes<S>): Sometimes<S> => ({ ...situation, isOnDemand: true })

/** `says` completes the sentence "No run had …", and gives the situation its name. */
export const inStep = <S>(says: string, reached: Sometimes<S>["reached"]): Sometimes<S> =>
  onDemand(sometimes({ name: says.toLowerCase().replaceAll(/[^a-z0-9]+/g, "-"), says, reached }))

export const inState = <S>(says: string, has: (state: S) => boolean): Sometimes<S> =>
  inStep(says, (_, after) => has(after))

export const byAction = (says: string, actions: readonly string[]): Sometimes<object> =>
  inStep(says, (_, __, { action }) => actions.includes(action))
