import { expect, test } from "vitest"
import { z } from "zod"
import { common, count, label, longId, value } from "./event-fields.ts"
import { type EventSchemas, newEventReader } from "./event-reader.ts"

const stat = z.looseObject({ size: count.optional(), age: count.optional() })
const system: EventSchemas = {
  operations: {
    put: {
      request: common.extend({ value, owner: longId.optional() }),
      answer: common.extend({ stat: stat.optional() }),
    },
    list: {
      request: common.extend({ parts: z.array(z.looseObject({ value: value.optional() })).optional() }),
      answer: common.extend({ value: value.optional(), items: z.array(z.tuple([count, value])).optional() }),
    },
    poll: { request: common.extend({ group: label }), answer: common.extend({ size: count.optional() }) },
  },
  notices: { moved: common.extend({ to: count }) },
  added: ["poll", "moved", "owner", "age"],
}

function read(...events: readonly object[]) {
  const reader = newEventReader(system, { name: "h" })
  const lines = events.flatMap((event, at) => reader.read({ process: 1, ...event }, at + 2))
  return { lines, events: lines.map(({ event }) => event), leftOut: reader.leftOut() }
}

const put = { type: "invoke", f: "put", value: "a" }
const poll = { type: "invoke", f: "poll", group: "g" }

test("an added operation that does not fit is left out with its answer, and named", () => {
  const old = [{ type: "invoke", f: "poll" }, { type: "ok" }]
  const { lines, leftOut } = read(put, ...old, ...old, { type: "ok" })
  expect(lines.map(({ number, request }) => [number, request?.number])).toEqual([
    [2, undefined],
    [7, 2],
  ])
  expect(leftOut).toEqual([{ what: "poll, in 2 requests", why: expect.stringMatching(/^Line 3 .* group: expected/) }])
})

test("if only its answer does not fit, nobody knows the outcome", () => {
  const { events, leftOut } = read(poll, { type: "ok", size: "big" })
  expect(events[1]).toEqual({ process: "1", type: "info", f: "poll" })
  expect(leftOut).toMatchObject([{ what: "poll, in 1 response" }])
})

test("an added event that does not fit is left out, and an unknown one is refused", () => {
  expect(read({ type: "event", f: "moved" })).toMatchObject({ lines: [], leftOut: [{ what: "moved, in 1 event" }] })
  expect(() => read({ type: "event", f: "gone" })).toThrow("h:2: f: expected an event, found gone")
})

test("an added field that does not fit is dropped, and another one is refused", () => {
  const { events, leftOut } = read({ ...put, owner: "ann" }, { type: "ok", stat: { size: "1", age: "old" } })
  expect(events).toEqual([
    { ...put, process: "1" },
    { process: "1", type: "ok", f: "put", stat: { size: 1 } },
  ])
  expect(leftOut.map(({ what }) => what)).toEqual([
    "the field owner of put, in 1 request",
    "the field age of put, in 1 response",
  ])
  expect(read({ ...put, type: "ok", owner: "ann" }).lines).toHaveLength(2)
  expect(() => read(put, { type: "ok", stat: { size: "big", age: "old" } })).toThrow("h:3: stat.size: expected")
})

test("only a released name counts as misspelt", () => {
  expect(read({ type: "invoke", f: "pool" }).leftOut).toMatchObject([{ what: "pool, in 1 request" }])
  expect(() => read({ type: "invoke", f: "lisst" })).toThrow("did you mean list?")
})

test("null is a value only where one is required", () => {
  const list = { type: "invoke", f: "list", parts: [{ value: null }] }
  const { events, leftOut } = read({ ...put, value: null }, list, { type: "ok", value: null, items: [["0", null]] })
  expect(events).toMatchObject([
    { value: "null" },
    { parts: [{ value: undefined }] },
    { value: undefined, items: [[0, "null"]] },
  ])
  expect(leftOut).toMatchObject([{ what: "the value null of list, in 1 response" }])
  expect(list.parts).toEqual([{ value: null }])
  expect(() => read({ type: "invoke", f: "put" })).toThrow("h:2: value: expected a value, and it is missing")
})

test.each([
  [7, "7"],
  ["007", "7"],
  ["9007199254740993", "9007199254740993"],
])("the id %j is %j", (owner, text) => expect(read({ ...put, owner }).events).toMatchObject([{ owner: text }]))

test("an answer belongs to the newest open request that fits", () => {
  const requests = [{ ...put, op: 1 }, { ...poll, op: 1 }, { ...put, op: 2 }, put, poll, { ...put, process: 2 }]
  const responses = [{ op: 2 }, { op: 1, f: "put" }, { f: "put" }, {}, {}].map((one) => ({ type: "ok", ...one }))
  const { lines } = read(...requests, ...responses)
  expect(lines.flatMap(({ request }) => request?.number ?? [])).toEqual([4, 2, 5, 6, 3])
  expect(() => read(...requests, ...responses, { type: "ok", op: 1 })).toThrow("process 1 has none (with op 1)")
})
