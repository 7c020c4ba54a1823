import { isObject } from "../data.ts"
import { type DraftNode, draftNodeOf } from "./draft-node.ts"

type Method = (this: object, ...given: never[]) => unknown
type Test = (item: unknown, index: number, items: object) => unknown

/**
 * The most frequent methods of the draft of an array. Those of `Array.prototype` work too, but need several traps for each item.
 * `itemAt` reads an item, and makes it a draft.
 */
export function newArrayMethods(itemAt: (node: DraftNode, index: number) => unknown): ReadonlyMap<unknown, Method> {
  const methods: Readonly<Record<string, Method>> = {
    push(...items: unknown[]) {
      return openNodeOf(this)
        .modifyItems()
        .push(...items)
    },
    shift() {
      const node = openNodeOf(this)
      if (lengthOf(node) === 0) return undefined
      // The removed item becomes a draft first, because the effect may change it.
      itemAt(node, 0)
      return node.modifyItems().shift()
    },
    splice(...given: [start: number, count: number]) {
      const node = openNodeOf(this)
      const [start, count] = given
      const isWithin =
        Number.isInteger(start) &&
        Number.isInteger(count) &&
        start >= 0 &&
        count >= 0 &&
        start + count <= lengthOf(node)
      // The arguments after the first two are the items to insert.
      const changesLength = count !== given.length - 2
      // Other calls take the slow path through the proxy, which handles odd indices and notices if nothing changes.
      if (!isWithin || !changesLength) return Array.prototype.splice.apply(this, given)
      for (let index = start; index < start + count; index += 1) itemAt(node, index)
      return node.modifyItems().splice(...given)
    },
    includes(item: unknown, from?: number) {
      // An object may be the draft of an item, so it is looked for among the drafts. Any other value needs no drafts.
      return Array.prototype.includes.call(isObject(item) ? this : openNodeOf(this).latest, item, from)
    },
    findIndex(test: Test, self: unknown) {
      const node = openNodeOf(this)
      for (let index = 0, end = lengthOf(node); index < end; index += 1)
        if (test.call(self, itemAt(node, index), index, this)) return index
      return -1
    },
    filter(test: Test, self: unknown) {
      const node = openNodeOf(this)
      const kept: unknown[] = []
      itemsOf(node).forEach((_, index) => {
        const item = itemAt(node, index)
        if (test.call(self, item, index, this)) kept.push(item)
      })
      return kept
    },
    map(convert: Test, self: unknown) {
      const node = openNodeOf(this)
      return itemsOf(node).map((_, index) => convert.call(self, itemAt(node, index), index, this))
    },
    *values() {
      const node = openNodeOf(this)
      for (let index = 0; index < lengthOf(node); index += 1) yield itemAt(node, index)
    },
  }
  return new Map(Object.entries(methods).map(([name, method]) => [Reflect.get(Array.prototype, name), method]))
}

/**
 * The node's own copy of the items, in which `itemAt` replaces an item by its draft. Making the copy does not mark the
 * node as changed.
 */
const itemsOf = (node: DraftNode): unknown[] => node.writable() as unknown as unknown[]
const lengthOf = (node: DraftNode): number => (node.latest as unknown as unknown[]).length

function openNodeOf(draft: object): DraftNode {
  const node = draftNodeOf(draft) as DraftNode
  node.checkOpen()
  return node
}
