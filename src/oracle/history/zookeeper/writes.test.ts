import { describe, expect, test } from "vitest"
import { done, type Event, judge, verdict } from "../../../../test/helpers/histories/zookeeper-events.ts"

const empty = { nodes: [] }
const create = (path: string, more: Event = {}) => ({ f: "create", path, ...more })
const remove = (path: string) => ({ f: "delete", path })
const multi = (...operations: readonly Event[]) => ({ f: "multi", operations })
const parent = done(0, create("/p"))
const numbered = create("/p/n", { sequential: true })
const name = (number: number) => `/p/n${String(number).padStart(10, "0")}`
const propertyOf = (events: readonly Event[]) => judge(events, empty).violation?.property

test.each([
  [{}, 1, "passed"],
  [{}, 0, "violated"],
  [{ version: 3 }, 4, "passed"],
  [{ version: 3 }, 7, "violated"],
])("a write with %j to a node of unknown version that returns version %i is %s", (condition, version, expected) => {
  expect(verdict(done(0, { f: "set", path: "/a", value: "new", ...condition }, { version }))).toBe(expected)
})

describe("sequential names", () => {
  const gone = [...parent, ...done(0, numbered, { path: name(3) }), ...done(0, remove(name(3)))]

  test("keep growing after a node is deleted", () => {
    expect(verdict([...gone, ...done(1, numbered, { path: name(4) })], empty)).toBe("passed")
    expect(verdict([...gone, ...done(1, numbered, { path: name(2) })], empty)).toBe("violated")
    expect(propertyOf([...gone, ...done(1, numbered, { path: name(3) })])).toBe("sequential-names-are-new")
  })

  test("begin again below a new parent", () => {
    const again = [...gone, ...done(0, remove("/p")), ...parent, ...done(1, numbered, { path: name(0) })]
    expect(verdict(again, empty)).toBe("passed")
  })

  test("can be taken by a node that a client has named", () => {
    const refused = done(0, numbered, { error: "NodeExists" })
    expect(verdict([...parent, ...done(0, create(name(1))), ...refused], empty)).toBe("passed")
    expect(verdict([...parent, ...refused], empty)).toBe("violated")
  })
})

describe("a later part of a multi", () => {
  test.each([
    ["NotEmpty", multi(create("/p/x"), remove("/p"))],
    ["NodeExists", multi(create("/p/x"), create("/p/x"))],
    ["NoNode", multi(remove("/p"), create("/p/x"))],
    ["BadVersion", multi({ f: "set", path: "/p" }, { f: "check", path: "/p", version: 0 })],
    ["NoChildrenForEphemerals", multi(create("/e", { ephemeral: true }), create("/e/x"))],
  ])("gets %s from an earlier part", (error, request) => {
    expect(verdict([...parent, ...done(0, request, { error })], empty)).toBe("passed")
    expect(verdict([...parent, ...done(0, request)], empty)).toBe("violated")
  })

  test("gets the next sequential name", () => {
    const both = (...numbers: readonly number[]) =>
      verdict(
        [...parent, ...done(0, multi(numbered, numbered), { results: numbers.map((one) => ({ path: name(one) })) })],
        empty,
      )
    expect([both(0, 1), both(1, 0), both(0, 0)]).toEqual(["passed", "violated", "violated"])
  })

  test.each([
    ["NodeCreated", "/new", false, multi(create("/new"), remove("/new"))],
    ["NodeDataChanged", "/p", true, multi({ f: "set", path: "/p" }, remove("/p"))],
  ])("does not undo the event %s of an earlier part", (event, path, exists, request) => {
    const watched = [...parent, ...done(1, { f: "exists", path, watch: true }, { exists }), ...done(0, request)]
    expect(verdict([...watched, { process: 1, type: "event", f: "watch", event, path }], empty)).toBe("passed")
  })
})

describe("requests that a session sends without waiting", () => {
  const start = done(0, create("/a", { value: "old" }))
  const sent = (op: number, request: Event) => ({ process: 0, type: "invoke", op, path: "/a", ...request })
  const ok = (op: number, value?: string) => ({ process: 0, type: "ok", op, ...(value && { value }) })
  const get = { f: "get" }
  const set = { f: "set", value: "new" }

  test.each([
    ["a read before a write", (value: string) => [sent(1, get), sent(2, set), ok(1, value), ok(2)], "old", "new"],
    ["the same, recorded late", (value: string) => [sent(1, get), sent(2, set), ok(2), ok(1, value)], "old", "new"],
    ["a read after a write", (value: string) => [sent(1, set), sent(2, get), ok(2, value), ok(1)], "new", "old"],
  ])("keep their order: %s", (_, events, right, wrong) => {
    expect(verdict([...start, ...events(right)], empty)).toBe("passed")
    expect(verdict([...start, ...events(wrong)], empty)).toBe("violated")
  })

  test("and the explanation names both", () => {
    const { violation } = judge([...start, sent(1, get), sent(2, set), ok(1, "new"), ok(2)], empty)
    expect(violation?.property).toBe("requests-keep-their-order")
    expect(violation?.matters.map(({ request }) => request)).toContain('sets /a to "new"')
  })
})

describe("a parent counts its children", () => {
  const changes = [
    ...done(0, create("/p"), { zxid: 1 }),
    ...done(0, create("/p/x"), { zxid: 2 }),
    ...done(0, create("/p/y"), { zxid: 3 }),
    ...done(0, remove("/p/x"), { zxid: 4 }),
    ...done(0, { f: "set", path: "/p/y" }, { zxid: 5 }),
  ]
  const shown = (stat: Event) => [...changes, ...done(0, { f: "exists", path: "/p" }, { stat })]

  test("with each creation and each deletion", () => {
    expect(verdict(shown({ cversion: 3, numChildren: 1, pzxid: 4, mzxid: 1, czxid: 1 }), empty)).toBe("passed")
  })

  test.each([{ cversion: 2 }, { numChildren: 2 }, { pzxid: 3 }, { pzxid: 5 }])("so that %o is wrong", (stat) => {
    expect(verdict(shown(stat), empty)).toBe("violated")
    expect(propertyOf(shown(stat))).toBe("parents-count-their-children")
  })

  test("from what it showed first, if it is older than the history", () => {
    const root = (cversion: number) => done(0, { f: "exists", path: "/" }, { stat: { cversion } })
    expect(verdict([...root(-1), ...parent, ...root(0)])).toBe("passed")
    expect(verdict([...root(-1), ...parent, ...root(-1)])).toBe("violated")
  })
})
