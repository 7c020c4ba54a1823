// A third of the runs focus on one or two optional steps. They take those as often as elections, and then stay with the nodes involved.
//
// So a rare step, such as a leadership transfer, comes together with other faults at the same nodes, and also comes twice in a row.

import type { EventRecord } from "../simulate/simulation.ts"
import type { Picker } from "./roles.ts"
import type { EventDraw } from "./scripts.ts"

/** A type of event. Each custom step is one. */
export type EventKind = Pick<EventDraw, "op" | "name">

/** So many events after one of the focus prefer its nodes. */
const involvedEventCount = 4

/** The choices for the number of steps in a run's focus. */
const stepCounts = [0, 0, 0, 0, 1, 2] as const

export class Focus {
  /** The nodes that the next events prefer. */
  involved: readonly number[] = []
  readonly #kinds: readonly EventKind[]
  readonly #features = new Set<string>()
  #eventsLeft = 0

  constructor(optional: readonly EventKind[], pick: Picker) {
    const count = optional.length === 0 ? 0 : pick(stepCounts)
    this.#kinds = Array.from({ length: count }, () => pick(optional))
  }

  includes({ op, name }: EventKind): boolean {
    return this.#kinds.some((kind) => kind.op === op && kind.name === name)
  }

  /** Updates the involved nodes after an event. A node whose status shows a feature that is new in this run is involved too. */
  follow({ event, statuses }: EventRecord): void {
    const { node = 0, target, add = [], remove = [] } = event ?? {}
    const ofEvent = event && this.includes(event) ? [node, ...(target ? [target] : []), ...add, ...remove] : []
    const withNewFeature = statuses.flatMap(({ features = [] }, at) =>
      features.some((feature) => !this.#features.has(feature)) ? [at + 1] : [],
    )
    for (const { features = [] } of statuses) for (const feature of features) this.#features.add(feature)
    const involved = [...ofEvent, ...withNewFeature]
    this.#eventsLeft = involved.length > 0 ? involvedEventCount : this.#eventsLeft - 1
    if (involved.length > 0 || this.#eventsLeft <= 0) this.involved = involved
  }
}
