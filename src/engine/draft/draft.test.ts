import { isDraft } from "immer"
import { describe, expect, test } from "vitest"
import { deepFreeze } from "../data.ts"
import { applyEffect, current, original } from "./index.ts"

const base = () => ({
  brokers: { 1: { log: [{ value: 1 }, { value: 2 }], epoch: 0 }, 2: { log: [{ value: 1 }], epoch: 0 } },
  channels: { "1>2": [{ kind: "Fetch", at: { offset: 1 } }] },
  count: 0,
})

describe("a draft", () => {
  test("changes only one of two parts that are the same object", () => {
    const tree = deepFreeze({ nodes: { a: 1 } })
    const before = deepFreeze({ snapshot: tree, tree, list: [tree, tree] })
    const after = applyEffect(before, (draft) => {
      draft.tree.nodes.a = 2
      const second = draft.list[1]
      if (second) second.nodes.a = 3
    })
    expect(after).toEqual({
      snapshot: { nodes: { a: 1 } },
      tree: { nodes: { a: 2 } },
      list: [{ nodes: { a: 1 } }, { nodes: { a: 3 } }],
    })
    expect(after.snapshot).toBe(tree)
  })

  test("that is assigned to a second place is the same object in both", () => {
    const after = applyEffect(deepFreeze({ a: { n: 0 }, b: null as { n: number } | null }), (draft) => {
      draft.b = draft.a
      draft.a.n = 1
    })
    expect(after).toEqual({ a: { n: 1 }, b: { n: 1 } })
  })

  test("shows parts without changes as the same objects", () => {
    const before = deepFreeze(base())
    applyEffect(before, (draft) => {
      draft.brokers[1].epoch = 7
      expect(original(draft.brokers[1])).toBe(before.brokers[1])
      expect(current(draft.brokers[2])).toBe(before.brokers[2])
      expect(isDraft(draft.brokers[2])).toBe(true)
    })
    expect(original(before)).toBe(before)
    expect(current(before)).toBe(before)
  })

  test("drops the changes of a part that gets its old value back", () => {
    const after = applyEffect(deepFreeze(base()), (draft) => {
      draft.brokers[1].epoch = 7
      draft.brokers[1] = original(draft.brokers[1])
    })
    expect(after).toEqual(base())
  })

  test("keeps the changes of many parts of one record apart", () => {
    const many = () => Object.fromEntries(Array.from({ length: 50 }, (_, n) => [`part ${n}`, { n }]))
    const effect = (parts: Record<string, { n: number }>) => {
      for (const part of Object.values(parts)) part.n += 1
      delete parts["part 3"]
      parts["part 40"] = { n: 0 }
      for (const part of Object.values(parts)) part.n *= 2
      return parts
    }
    expect(applyEffect(deepFreeze(many()), effect)).toEqual(effect(many()))
  })

  test("cannot be used after the effect", () => {
    let kept: { count: number } | undefined
    applyEffect(base(), (draft) => {
      kept = draft
    })
    expect(() => kept?.count).toThrow("a draft was kept and used later")
    expect(() => {
      if (kept) kept.count = 1
    }).toThrow("a draft was kept and used later")
  })
})
