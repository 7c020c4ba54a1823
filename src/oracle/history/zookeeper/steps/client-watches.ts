import { isUsedUp, type Notice } from "../model/notices.ts"
import type { Read } from "../model/operations.ts"
import { kindOf } from "../model/watches.ts"
import { never, type Watch } from "./step.ts"

/** The watches that one client has. Its lines alone tell when each is set and used up. */
export interface ClientWatches {
  /** The watch that an answered read sets, unless the client has it already. */
  set(read: Read, exists: boolean, line: number, isLoose: boolean): Watch | undefined
  /** A read without a response may have set a watch. */
  maySet(read: Read): void
  /** The watches that an event uses up. Undefined if it may belong to a watch that nobody is sure of. */
  fire(notice: Notice, line: number): readonly Watch[] | undefined
  /** The client has changed its server. */
  loosen(line: number): void
  /** The session is over. */
  clear(line: number): void
}

interface Held extends Pick<Watch, "kind" | "path"> {
  /** Absent if the watch may not have been set. */
  readonly watch?: Watch
  isLoose: boolean
}

export function newClientWatches(): ClientWatches {
  const held = new Map<string, Held>()
  const keyOf = (kind: Watch["kind"], path: string): string => `${kind} ${path}`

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
