// Tracks the faults that last, such as a crashed broker, so that each can be listed and undone on its own.

import type { Undo } from "./types.ts"

/** A fault that lasts until it is undone, such as a crashed broker or a network partition. */
export interface ActiveFault {
  /** The command that causes it, such as `hold 3`. */
  readonly command: string
  readonly kind: "broker" | "controller" | "link" | "follower" | "leader" | "server" | "silence"
  /** The id of a process or a client, or the ends of a link. */
  readonly id: number | string
  repair(): void
}

/** Cuts the link between two processes, in both directions. */
export function cutLink<End>(
  { driver }: { readonly driver: { setLink(one: End, other: End, carries: boolean): void } },
  command: string,
  one: End,
  other: End,
): ActiveFault {
  driver.setLink(one, other, false)
  return { command, kind: "link", id: [one, other].sort().join(), repair: () => driver.setLink(one, other, true) }
}

/** The faults that last. Several can break the same thing, which is repaired when the last of them ends. */
export class ActiveFaults {
  #all: readonly ActiveFault[] = []
  readonly #settle: () => void

  constructor(settle: () => void) {
    this.#settle = settle
  }

  get commands(): readonly string[] {
    return [...new Set(this.#all.map(({ command }) => command))]
  }

  add(faults: readonly ActiveFault[]): Undo {
    this.#all = [...this.#all, ...faults]
    return () => {
      this.undo((one) => faults.includes(one))
    }
  }

  /** Ends the chosen faults together, and returns whether there were any. */
  undo(isChosen: (fault: ActiveFault) => boolean): boolean {
    const chosen = this.#all.filter(isChosen)
    for (const fault of chosen) {
      const others = this.#all.filter((one) => one !== fault)
      if (!others.some(({ kind, id }) => kind === fault.kind && id === fault.id)) fault.repair()
      this.#all = others
    }
    if (chosen.length > 0) this.#settle()
    return chosen.length > 0
  }

  /** A process has been restarted in another way than by its undo. */
  forget(kind: ActiveFault["kind"], id: number): void {
    this.#all = this.#all.filter((one) => one.kind !== kind || one.id !== id)
  }
}
