import { type JuteReader, JuteWriter } from "../../../tools/wire/zookeeper/jute.ts"
import type { HasBug } from "./flaws.ts"
import { events, type Tree } from "./tree.ts"

/** The watches of one connection. */
export class Watcher {
  readonly data = new Set<string>()
  readonly children = new Set<string>()
  readonly persistent = new Set<string>()
  readonly recursive = new Set<string>()
  readonly #has: HasBug
  readonly #send: (message: Buffer) => void
  readonly #held: Buffer[] = []

  constructor(has: HasBug, send: (message: Buffer) => void) {
    this.#has = has
    this.#send = send
  }

  notice(event: number, path: string): void {
    const has = this.#has
    const take = (paths: Set<string>, stays = has("keeps watches that have fired")): boolean =>
      stays ? paths.has(path) : paths.delete(path)
    const isAbove = (top: string): boolean =>
      top === path || (path.startsWith(`${top}/`) && !has("watches no descendants"))
    const endsChildren = event === events.deleted && !has("fires no child watch when its node goes")
    const fired = [
      event !== events.children && take(this.data),
      (event === events.children || endsChildren) && take(this.children),
      take(this.persistent, !has("fires a persistent watch once")),
      event !== events.children && [...this.recursive].some(isAbove),
    ]
    if (fired.includes(true)) this.#fire(event, path)
  }

  /** Sends an answer, and the events that a flaw has held back. */
  answer(message: Buffer): void {
    const held = this.#held.splice(0)
    const all = this.#has("sends events after the answer") ? [message, ...held] : [...held.toReversed(), message]
    for (const one of all) this.#send(one)
  }

  setWatches(from: JuteReader, { nodes }: Tree): void {
    const since = from.long()
    const restore = (paths: Set<string>, missed: (path: string) => number | false): void => {
      for (const path of from.texts()) {
        const event = missed(path)
        if (event !== false && !this.#has("fires nothing at setWatches")) this.#fire(event, path)
        else if (!this.#has("sets nothing at setWatches")) paths.add(path)
      }
    }
    const after = (field: "mzxid" | "pzxid", event: number) => (path: string) =>
      nodes.has(path) ? (nodes.get(path)?.[field] ?? 0) > since && event : events.deleted
    restore(this.data, after("mzxid", events.changed))
    restore(this.data, (path) => nodes.has(path) && events.created)
    restore(this.children, after("pzxid", events.children))
  }

  #fire(event: number, path: string): void {
    const connected = 3
    const message = new JuteWriter().int(-1).long(-1).int(0).int(event).int(connected).text(path).done()
    if (this.#has("sends events after the answer") || this.#has("sends the newest event first"))
      this.#held.push(message)
    else this.#send(message)
  }
}
