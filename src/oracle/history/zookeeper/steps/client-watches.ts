// Pairs the watch notifications of one client with the reads that set the watches, for build.ts. It also sets the line
// (`until`) up to which each watch guarantees that the client sees no change without a notification.

import { isUsedUp, type RecordedNotification } from "../model/notices.ts"
import type { VisibleTreeRead } from "../model/operations.ts"
import { kindOf } from "../model/watches.ts"
import { never, type OrderingWatch } from "./step.ts"

/** The watches that one client has. Its lines alone tell when each is set and used up. */
export interface ClientWatches {
  /** The watch that an answered read sets, unless the client has it already. */
  set(read: VisibleTreeRead, exists: boolean, line: number, isLoose: boolean): OrderingWatch | undefined
  /** A read without a response may have set a watch. */
  maySet(read: VisibleTreeRead): void
  /** The watches that an event uses up. Undefined if it may belong to a watch that nobody is sure of. */
  fire(notice: RecordedNotification, line: number): readonly OrderingWatch[] | undefined
  /** The client has changed its server. */
  loosen(line: number): void
  /** The session is over. */
  clear(line: number): void
}

interface Held extends Pick<OrderingWatch, "kind" | "path"> {
  /** Absent if the watch may not have been set. */
  readonly watch?: OrderingWatch
  isLoose: boolean
}

export function newClientWatches(): ClientWatches {
  const held = new Map<string, Held>()
  const keyOf = (kind: OrderingWatch["kind"], path: string): string => `${kind} ${path}`

  function release({ watch }: Held, line: number): void {
    if (watch !== undefined) watch.until = Math.min(watch.until, line)
  }

  /** Another server knows nothing of a node that was created and deleted in the meantime. */
  function loosen(one: Held, line: number): void {
    one.isLoose = true
    if (one.watch?.exists === false) release(one, line)
  }

  return {
    set({ f, path }, exists, line, isLoose) {
      const kind = kindOf(f)
      if ((!exists && f !== "exists") || held.get(keyOf(kind, path))?.watch !== undefined) return undefined
      const one = { kind, path, watch: { kind, path, exists, until: never }, isLoose }
      held.set(keyOf(kind, path), one)
      if (isLoose) loosen(one, line)
      return one.watch
    },
    maySet({ f, path }) {
      const kind = kindOf(f)
      if (!held.has(keyOf(kind, path))) held.set(keyOf(kind, path), { kind, path, isLoose: true })
    },
    fire(notice, line) {
      const onPath = (["data", "child"] as const).flatMap((kind) => held.get(keyOf(kind, notice.path)) ?? [])
      const fired = onPath.filter((one) => isUsedUp(one, notice))
      for (const one of fired) {
        held.delete(keyOf(one.kind, one.path))
        release(one, line)
        if (one.watch !== undefined) one.watch.event = { ...notice, line, isLoose: one.isLoose }
      }
      const watches = fired.flatMap(({ watch }) => watch ?? [])
      return watches.length === fired.length ? watches : undefined
    },
    loosen(line) {
      for (const one of held.values()) loosen(one, line)
    },
    clear(line) {
      for (const one of held.values()) release(one, line)
      held.clear()
    },
  }
}
