// A `leadsTo` property says that a state in which `whenever` is true is followed by one in which `eventually` is true. With `each`, it
// says so for each of several members, such as the clients. This file turns it into one simple property for each member.

import type { LeadsTo, Where } from "./property.ts"

/** A `leadsTo` property for one of its members. */
export interface MemberLeadsTo<S> {
  /** Names the member. Empty for a property without `each`. */
  readonly where: Where
  readonly whenever: ((state: S) => boolean) | "initially"
  readonly eventually: (state: S) => boolean
}

export function listMembers<S>({ each, whenever, eventually }: LeadsTo<S>): readonly MemberLeadsTo<S>[] {
  if (each === undefined) return [{ where: {}, whenever, eventually }]
  return (each as readonly never[]).map((member) => ({
    where: { member },
    whenever: whenever === "initially" ? whenever : (state) => whenever(state, member),
    eventually: (state) => eventually(state, member),
  }))
}
