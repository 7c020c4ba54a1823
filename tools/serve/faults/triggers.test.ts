import { expect, test } from "vitest"
import { served } from "../../../test/helpers/serve/served.ts"
import { buildErrorResponse } from "../../wire/kafka/error-response.ts"
import { errorCode } from "../../wire/kafka/errors.ts"
import { struct, type WireField } from "../../wire/kafka/fields.ts"
import { type Api, apis, readResponse } from "../../wire/kafka/messages.ts"
import { writeResponse } from "../../wire/kafka/server-side.ts"

/** A value with one entry in each list. */
function sample({ type, fallback }: WireField<unknown>): unknown {
  if (type.kind === "array") return [sample(type.items)]
  if (type.kind === "struct")
    return Object.fromEntries(Object.entries(type.fields).map(([name, one]) => [name, sample(one)]))
  return type.kind === "string" ? "x" : type.kind === "int32" ? 7 : fallback
}

function failed(api: Api, version: number, code: number) {
  const received = { api, version, id: 1, request: sample(struct(apis[api].request)) as never }
  return readResponse(api, version, writeResponse(received, buildErrorResponse(received, code) ?? {}).subarray(8))
}

test("each version of each API can carry an error", async () => {
  const has = (part: unknown): boolean => part === 999 || (part instanceof Object && Object.values(part).some(has))
  for (const {
    api,
    versions: [first, last],
  } of (await served()).ports.offered.values())
    for (let version = first; version <= last; version += 1)
      expect(has(failed(api, version, 999)), `${api} ${version}`).toBe(true)
})

const partitions = (code: number) => [{ partitions: [{ partitionIndex: 7, errorCode: code }] }]

test.each([
  ["Fetch", 12, "OFFSET_OUT_OF_RANGE", { errorCode: 0, responses: partitions(1) }],
  ["Fetch", 12, "FETCH_SESSION_ID_NOT_FOUND", { errorCode: 70 }],
  ["OffsetFetch", 1, "NOT_COORDINATOR", { topics: partitions(16) }],
  ["OffsetFetch", 8, "NOT_COORDINATOR", { groups: [{ groupId: "x", errorCode: 16 }] }],
  ["OffsetFetch", 8, "UNSTABLE_OFFSET_COMMIT", { groups: [{ errorCode: 0, topics: partitions(88) }] }],
  ["FindCoordinator", 4, "COORDINATOR_NOT_AVAILABLE", { coordinators: [{ key: "x", nodeId: -1, errorCode: 15 }] }],
  ["AlterReplicaLogDirs", 2, "KAFKA_STORAGE_ERROR", { results: [{ topicName: "x", ...partitions(56)[0] }] }],
  ["DeleteTopics", 5, "NOT_CONTROLLER", { responses: [{ name: "x", errorCode: 41 }] }],
] as const)("%s v%i has %s where clients look", (api, version, error, expected) => {
  expect(failed(api, version, errorCode(error))).toMatchObject(expected)
})

test("a failed request takes effect only if the error comes at a later moment", async () => {
  const { cluster, write, values } = await served()
  cluster.at({ api: "Produce", error: 19 })
  expect(await write("a")).toBe("NOT_ENOUGH_REPLICAS")
  cluster.run("at Produce done error request_timed_out")
  expect(await write("b")).toBe("REQUEST_TIMED_OUT")
  cluster.run("at Produce error -1")
  expect([await write("c", { acks: 0 }), await write("d"), values()]).toEqual(["closed", 1, ["b", "d"]])
  expect(() => cluster.run("at Produce error NOT_CORDINATOR")).toThrow("did you mean NOT_COORDINATOR?")
  expect(() => cluster.run("at Produce error NOPE")).toThrow(/found NOPE(?!.*NONE)/)
})

test("an error of Metadata waits for a request with topics, and keeps the brokers", async () => {
  const { cluster, call } = await served()
  cluster.run("at Metadata error LEADER_NOT_AVAILABLE")
  await call(1, "Metadata", { topics: [] })
  const response = await call(1, "Metadata", {})
  expect(response).toMatchObject({ errorCode: 0, brokers: { length: 3 } })
  expect(response?.topics).toContainEqual(expect.objectContaining({ name: "orders", errorCode: 5 }))
})

test("an HTTP user sees what became of each trigger, and stops the cluster", async () => {
  const { cluster, write } = await served({ http: 0 })
  const post = (path: string, body = "", headers = {}) =>
    fetch(`${cluster.httpUrl}/${path}`, { method: "POST", body, headers })
  for (const command of ["at Produce move nope-0", "at Produce delay 1", "at Fetch lose"]) await post("faults", command)
  expect((await post("stop", "", { origin: "null" })).status).toBe(403)
  await write("a")
  expect(await (await fetch(`${cluster.httpUrl}/status`)).json()).toMatchObject({
    triggers: [
      { state: "not possible", reason: expect.stringContaining("found nope") },
      { state: "fired", broker: 1 },
      { state: "waiting", command: "at Fetch lose" },
    ],
  })
  expect(await (await post("stop")).json()).toEqual({ stopping: true })
  await cluster.stopped
})
