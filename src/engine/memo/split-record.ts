import { backingKey, type DraftStandIn } from "../draft/draft-node.ts"
import { immerState, immerStateOf } from "../draft/immer-state.ts"
import type { StatePlace } from "./place.ts"
import type { ReadRecorder } from "./read-recorder.ts"

/** Looks up the parts of a record that splits. */
export interface RecordContents {
  isThere(name: string): boolean
  /** The part with this name, or undefined where there is none. `known` is its place, if the caller has it. */
  partOf(name: string, known?: StatePlace): unknown
}

type Parts = Record<string, unknown>

/** What happens when somebody writes to the record. */
export type WriteTraps = Required<Pick<ProxyHandler<Parts>, "set" | "deleteProperty">> &
  Pick<ProxyHandler<Parts>, "defineProperty">

/**
 * A record whose parts are components, or records of components. Listing its names counts as a read. `standIn` gives
 * its value where it can be stored somewhere else; null where the record is read-only.
 */
export function newSplitRecord(
  place: StatePlace,
  { listed }: Pick<ReadRecorder, "listed">,
  { isThere, partOf }: RecordContents,
  changing: WriteTraps,
  standIn: DraftStandIn | null,
): Parts {
  const record = new Proxy<Parts>(
    {},
    {
      get: (target, name) => {
        const known = place.children.get(name as string)
        if (known !== undefined) return partOf(name as string, known)
        if (name === backingKey) return standIn ?? undefined
        if (name === immerState && standIn !== null) return immerStateOf(record)
        return typeof name === "symbol" || name in target ? Reflect.get(target, name) : partOf(name)
      },
      has: (_target, name) => typeof name === "string" && isThere(name),
      ownKeys: () => {
        listed.add(place)
        return place.names.filter(isThere)
      },
      getOwnPropertyDescriptor: (_target, name) =>
        typeof name === "string" && isThere(name)
          ? { configurable: true, enumerable: true, writable: standIn !== null, value: partOf(name) }
          : undefined,
      ...changing,
    },
  )
  return record
}
