// The proxies that an effect sees as its draft. They read from and write to a `DraftNode`, so the original state never
// changes. Nested drafts are created only when the effect reads that part.

import { isObject } from "../data.ts"
import { newArrayMethods } from "./array-methods.ts"
import { assignment } from "./assignment.ts"
import { backingKey, DraftNode, type DraftParts } from "./draft-node.ts"
import { immerState, immerStateOf } from "./immer-state.ts"

/** What a draft returns for symbols. */
function symbolProperty(node: DraftNode, key: symbol): unknown {
  if (key === backingKey) return node
  return key === immerState ? immerStateOf(draftOf(node)) : undefined
}

/**
 * The proxy of a node. For a record its target is the node itself. For an array it is an array that contains the node,
 * so that `Array.isArray` works.
 */
export function draftOf(node: DraftNode): object {
  if (node.proxy !== null) return node.proxy
  node.proxy = Array.isArray(node.base)
    ? new Proxy([node], arrayHandler)
    : new Proxy(node as unknown as DraftParts, recordHandler)
  return node.proxy
}

/** Handles a record. Its parts become drafts when they are read, except new ones, which can be changed directly. */
const recordHandler: ProxyHandler<DraftParts> = {
  get(target, key) {
    const node = target as unknown as DraftNode
    node.checkOpen()
    if (typeof key === "symbol") return symbolProperty(node, key)
    const known = node.part(key)
    if (known !== undefined) return known.proxy
    const value = node.latest[key]
    // Spares `JSON.stringify` a draft of each part. Models call it often, to compare messages.
    if (key === "toJSON" && value === undefined && !node.isModified) return () => node.base
    if (!isObject(value)) return value
    if (node.assigned !== null && value !== node.base[key] && !Object.isFrozen(value)) return value
    return draftOf(node.addPart(key, value))
  },
  set(target, key, value) {
    const node = target as unknown as DraftNode
    node.checkOpen()
    assignment.last = value
    if (isSame(node, key, value)) return true
    node.modify()[key] = value
    node.dropPart(key)
    // For a large record, `written` lists the changed entries. A new key ends that, because the list assumes the same
    // keys.
    if (node.written !== null && Object.hasOwn(node.base, key)) node.written.push(key as string)
    else node.written = null
    if (!isObject(value)) return true
    if (node.assigned === null) node.assigned = [key]
    else node.assigned.push(key)
    return true
  },
  deleteProperty(target, key) {
    const node = target as unknown as DraftNode
    node.checkOpen()
    if (!Object.hasOwn(node.latest, key)) return true
    delete node.modify()[key]
    node.dropPart(key)
    node.written = null
    return true
  },
  has: (target, key) => key in (target as unknown as DraftNode).latest,
  ownKeys: (target) => Object.keys((target as unknown as DraftNode).latest),
  getOwnPropertyDescriptor: (target, key) => descriptor(target as unknown as DraftNode, key, true),
  getPrototypeOf: (target) => Object.getPrototypeOf((target as unknown as DraftNode).base),
  defineProperty: refuse,
}

/** Whether a part is assigned the value that it has already. */
function isSame(node: DraftNode, key: PropertyKey, value: unknown): boolean {
  const { latest } = node
  const old = latest[key]
  if (!isObject(value)) return Object.is(old, value) && (value !== undefined || Object.hasOwn(latest, key))
  const part = node.part(key)
  return old === value ? part?.isModified !== true : part?.proxy === value
}

/**
 * Handles an array. Its items become drafts when they are read, except new ones. The copy then holds the draft, so it
 * stays valid when its index changes.
 */
const arrayHandler: ProxyHandler<unknown[]> = {
  get(target, key) {
    const node = nodeIn(target)
    node.checkOpen()
    if (key === "length") return (node.latest as unknown as unknown[]).length
    if (key === backingKey || key === immerState) return symbolProperty(node, key)
    const value = node.latest[key]
    if (typeof value === "function") return methods.get(value) ?? value
    return isObject(value) && typeof key === "string" ? draftOfItem(node, key, value) : value
  },
  set(target, key, value) {
    const node = nodeIn(target)
    node.checkOpen()
    if (key !== "length" && !isIndex(key)) throw new TypeError("an array in a draft can only be assigned by index")
    assignment.last = value
    if (Object.is(node.latest[key], value) && (value !== undefined || Object.hasOwn(node.latest, key))) return true
    node.modify()[key] = value
    return true
  },
  deleteProperty(target, key) {
    const node = nodeIn(target)
    node.checkOpen()
    return delete node.modify()[key]
  },
  has: (target, key) => key in nodeIn(target).latest,
  ownKeys: (target) => Reflect.ownKeys(nodeIn(target).latest),
  getOwnPropertyDescriptor: (target, key) => descriptor(nodeIn(target), key, key !== "length"),
  defineProperty: refuse,
}

/** An item of the old state, or a frozen one, must not change, so it gets a draft. Any other is returned as it is. */
function draftOfItem(node: DraftNode, index: string | number, value: object): object {
  const { base, latest } = node
  const isOld =
    latest === base || value === base[index] || Object.isFrozen(value) || (base as unknown as unknown[]).includes(value)
  if (!isOld) return value
  const draft = draftOf(new DraftNode(node.scope, value, node))
  node.writable()[index] = draft
  return draft
}

const methods = newArrayMethods((node, index) => {
  const value = node.latest[index]
  return isObject(value) ? draftOfItem(node, index, value) : value
})

const isIndex = (key: string | symbol): boolean => typeof key === "string" && /^\d+$/.test(key)

const nodeIn = (target: readonly unknown[]): DraftNode => target[0] as DraftNode

function descriptor(node: DraftNode, key: PropertyKey, configurable: boolean): PropertyDescriptor | undefined {
  const known = Object.getOwnPropertyDescriptor(node.latest, key)
  if (known === undefined) return undefined
  // `Object.keys` asks for every descriptor. So, as in immer, this makes no draft.
  const value: unknown = node.part(key)?.proxy ?? known.value
  return { configurable, enumerable: known.enumerable === true, writable: true, value }
}

function refuse(): never {
  throw new TypeError("a draft can be changed by assignment only")
}
