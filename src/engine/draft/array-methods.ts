import { isObject } from "../data.ts"
import { type DraftNode, draftNodeOf } from "./draft-node.ts"

type Method = (this: object, ...given: never[]) => unknown
type Test = (item: unknown, index: number, items: object) => unknown

/**
 * The most frequent methods of the draft of an array. Those of `Array.prototype` work too, but need several traps for each item.
 * `itemAt` reads an item, and makes it a draft.
 */
export function newArrayMethods(itemAt: (node: DraftNode, index: number) => unknown): ReadonlyMap<unknown, Method> {
  /** The changing contents, in which the first so many items are drafts. */
  function drafted(node: DraftNode, count = lengthOf(node)): unknown[] {
    for (let index = 0; index < count; index += 1) itemAt(node, index)
    return node.writable() as unknown as unknown[]
  }

  function findIndex(draft: object, test: Test, self: unknown): number {
    const node = openNodeOf(draft)
    for (let index = 0, end = lengthOf(node); index < end; index += 1)
      if (test.call(self, itemAt(node, index), index, draft)) return index
    return -1
  }

  const methods: Readonly<Record<string, Method>> = {
    push(...items: unknown[]) {
      return openNodeOf(this)
        .modifyItems()
        .push(...items)
    },
    shift() {
      const node = openNodeOf(this)
      if (lengthOf(node) === 0) return undefined
      itemAt(node, 0)
      return node.modifyItems().shift()
    },
    includes(item: unknown, from?: number) {
      const node = openNodeOf(this)
      return (isObject(item) ? drafted(node) : (node.latest as unknown as unknown[])).includes(item, from)
    },
    findIndex(test: Test, self: unknown) {
      return findIndex(this, test, self)
    },
    filter(test: Test, self: unknown) {
      const node = openNodeOf(this)
      const items = node.writable() as unknown as unknown[]
      const kept: unknown[] = []
      items.forEach((_, index) => {
        const item = itemAt(node, index)
        if (test.call(self, item, index, this)) kept.push(item)
      })
      return kept
    },
    map(convert: Test, self: unknown) {
      const node = openNodeOf(this)
      return drafted(node, 0).map((_, index) => convert.call(self, itemAt(node, index), index, this))
    },
    *values() {
      const node = openNodeOf(this)
      for (let index = 0; index < lengthOf(node); index += 1) yield itemAt(node, index)
    },
  }
  return new Map(Object.entries(methods).map(([name, method]) => [Reflect.get(Array.prototype, name), method]))
}

const lengthOf = (node: DraftNode): number => (node.latest as unknown as unknown[]).length

function openNodeOf(draft: object): DraftNode {
  const node = draftNodeOf(draft) as DraftNode
  node.checkOpen()
  return node
}
