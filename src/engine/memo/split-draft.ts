// What an effect sees of a record or an array that splits into components.
//
// 1. Like any draft, it stands for the value that its place had before the effect. So it stays valid wherever the effect puts it.
// 2. It reads a component only when the effect does, and keeps what the effect has received or assigned in `parts`.
// 3. A change of its shape, such as `push`, reads all components. From then on it is an ordinary object, `whole`.

import { isObject } from "../data.ts"
import { assignment } from "../draft/assignment.ts"
import { backingKey, checkOpen, DraftNode, type DraftScope, type DraftStandIn } from "../draft/draft-node.ts"
import { immerState, immerStateOf } from "../draft/immer-state.ts"
import { draftOf } from "../draft/proxy.ts"
import { byItem } from "../splits/items.ts"
import { isArrayShape, type Parts } from "../splits/split.ts"
import { ItemsDraft } from "./item-views.ts"
import { absent, type StatePlace, splitUp } from "./place.ts"
import type { RowReader } from "./row-reader.ts"

/** The value of a place as a draft. Counts as a read. The draft of a component has its slot as its name. */
export function draftAt(reader: RowReader, scope: DraftScope, place: StatePlace): unknown {
  const value = reader.ownValueAt(place)
  if (value === splitUp) return new (place.split === byItem ? ItemsDraft : SplitDraft)(reader, scope, place).proxy
  if (!isObject(value)) return value
  const node = new DraftNode(scope, value, null)
  node.name = place.slot
  return draftOf(node)
}

/** An effect may change a frozen value that it has assigned, so that becomes a draft when it is read. */
export const thaw = (scope: DraftScope, value: unknown): unknown =>
  isObject(value) && Object.isFrozen(value) ? draftOf(new DraftNode(scope, value, null)) : value

export class SplitDraft implements DraftStandIn {
  readonly place: StatePlace
  readonly proxy: object
  /** By name: the drafts that the effect has received, and what it has assigned. A deleted part is `absent`. */
  readonly parts = new Map<string, unknown>()
  whole: Parts | null = null
  readonly #reader: RowReader
  readonly #scope: DraftScope

  constructor(reader: RowReader, scope: DraftScope, place: StatePlace) {
    this.place = place
    this.#reader = reader
    this.#scope = scope
    this.proxy = new Proxy(isArrayShape(place.split) ? [this] : { 0: this }, handler)
  }

  valueBefore(): object {
    return this.#reader.valueAt(this.place) as object
  }

  /** Its present parts, of which some are drafts. */
  valueAfter(): Parts {
    if (this.whole !== null) return this.whole
    const value = (isArrayShape(this.place.split) ? [] : {}) as Parts
    for (const name of this.names()) value[name] = this.own(name)
    return value
  }

  /** The part with this name, or `absent`. */
  own(name: string): unknown {
    checkOpen(this.#scope)
    const { whole, parts } = this
    if (whole !== null) {
      if (!Object.hasOwn(whole, name)) return absent
      whole[name] = thaw(this.#scope, whole[name])
      return whole[name]
    }
    if (parts.has(name)) {
      const part = thaw(this.#scope, parts.get(name))
      if (isObject(part)) parts.set(name, part)
      return part
    }
    const child = this.#reader.childOf(this.place, name)
    // An array that splits has a fixed length, which is its number of children at the start (`initial`).
    if (child === undefined) return name === "length" && isArrayShape(this.place.split) ? this.place.initial : absent
    const part = draftAt(this.#reader, this.#scope, child)
    if (isObject(part)) parts.set(name, part)
    return part
  }

  names(): readonly string[] {
    checkOpen(this.#scope)
    if (this.whole !== null) return Object.keys(this.whole)
    if (typeof this.place.split !== "number") return this.place.names
    return this.#reader.listNames(this.place).filter((name) => this.own(name) !== absent)
  }

  /** `absent` deletes the part. */
  assign(name: string, value: unknown): void {
    checkOpen(this.#scope)
    assignment.hasChanged = true
    const canBeDeleted = typeof this.place.split === "number"
    const keepsShape = this.#reader.childOf(this.place, name) !== undefined && (value !== absent || canBeDeleted)
    if (this.whole === null && keepsShape) {
      this.parts.set(name, value)
      return
    }
    this.whole = this.valueAfter()
    if (value === absent) delete this.whole[name]
    else this.whole[name] = value
  }
}

/** The proxy's target is an array or a record, so that `Array.isArray` and inherited methods work. */
type Target = { readonly 0: SplitDraft } | readonly SplitDraft[]

const draftIn = (target: Target): SplitDraft => target[0] as SplitDraft
const ownIn = (target: Target, name: string | symbol): unknown =>
  typeof name === "string" ? draftIn(target).own(name) : absent

const handler: ProxyHandler<Target> = {
  get(target, name, proxy: object) {
    const part = ownIn(target, name)
    if (part !== absent) return part
    if (name === backingKey) return draftIn(target)
    return name === immerState ? immerStateOf(proxy) : Reflect.get(Object.getPrototypeOf(target), name, proxy)
  },
  set(target, name, value) {
    if (typeof name === "symbol") return false
    assignment.last = value
    draftIn(target).assign(name, value)
    return true
  },
  deleteProperty(target, name) {
    if (typeof name === "string") draftIn(target).assign(name, absent)
    return true
  },
  has: (target, name) => ownIn(target, name) !== absent || name in Object.getPrototypeOf(target),
  ownKeys: (target) => (Array.isArray(target) ? [...draftIn(target).names(), "length"] : draftIn(target).names()),
  getOwnPropertyDescriptor(target, name) {
    const value = ownIn(target, name)
    const isListed = name !== "length" || !Array.isArray(target)
    return value === absent ? undefined : { configurable: isListed, enumerable: isListed, writable: true, value }
  },
  defineProperty() {
    throw new TypeError("a draft can be changed by assignment only")
  },
}
