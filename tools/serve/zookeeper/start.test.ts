import { connect } from "node:net"
import { text } from "node:stream/consumers"
import { expect, test } from "vitest"
import { servedEnsemble } from "../../../test/helpers/serve/served-ensemble.ts"
import { requests } from "../../wire/zookeeper/requests.ts"
import { readStatus } from "../../wire/zookeeper/responses.ts"
import { startEnsemble } from "../index.ts"

test("a recursive watch gets the events of a multi in order, and none of a failed one", async () => {
  const { connection, call, events } = await (await servedEnsemble()).client()
  await connection.send(requests.addWatch("/a", true))
  const creates = (...paths: string[]) =>
    call({ f: "multi", operations: paths.map((path) => ({ f: "create", path, value: "" })) })
  expect(await creates("/a", "/a/", "/b")).toMatchObject({ errors: ["Ok", "BadArguments", "RuntimeInconsistency"] })
  await creates("/a", "/a/z", "/ab", "/a/b")
  expect(events).toEqual(["NodeCreated /a", "NodeCreated /a/z", "NodeCreated /a/b"])
})

test("an unknown request gets Unimplemented, and the session goes on", async () => {
  const { client, said } = await servedEnsemble()
  const { connection, call } = await client()
  expect(await connection.send({ type: 16, body: Buffer.alloc(0), read: readStatus })).toMatchObject({
    error: "Unimplemented",
  })
  expect(await call({ f: "get", path: "constructor" })).toMatchObject({ error: "NoNode" })
  expect(said).toEqual([expect.stringContaining("opcode 16")])
})

test("a write beyond a limit changes nothing, and a delete makes room", async () => {
  const { client, said } = await servedEnsemble({
    memory: 2000,
    set: { "jute.maxbuffer": 1500, ZOO_MAX_CLIENT_CNXNS: 1 },
  })
  const { create, call } = await client()
  await expect(client()).rejects.toThrow()
  const value = "x".repeat(1000)
  await create("/a", { value })
  expect(await create("/b", { value })).toMatchObject({ error: "QuotaExceeded" })
  await call({ f: "delete", path: "/a" })
  expect(await create("/b", { value })).toMatchObject({ path: "/b" })
  await expect(create("/c", { value: value + value })).rejects.toThrow("closed")
  expect(said.join()).toMatch(/maxClientCnxns.*memory limit.*jute.maxbuffer/)
})

test("four-letter words and the HTTP API show a partition", async () => {
  const { ensemble, addressOf, said } = await servedEnsemble({ http: 0 })
  const ask = (server: number, word: string) => text(connect(addressOf(server)).end(word))
  await fetch(`${ensemble.httpUrl}/faults`, { method: "POST", body: "isolate 1" })
  expect(await ask(1, "ruok\n")).toBe("imok")
  expect(await ask(1, "srvr")).toContain("not currently serving")
  expect(await ask(3, "mntr")).toContain("zk_synced_followers\t1\n")
  expect([await ask(3, "ru"), await ask(3, "GET / HTTP/1.1\r\n"), said]).toEqual([
    "",
    "",
    [expect.stringContaining("another protocol")],
  ])
  expect(await (await fetch(`${ensemble.httpUrl}/nodes`)).json()).toHaveProperty("/zookeeper")
})

test("settings without effect are named", async () => {
  const { ensemble, said } = await servedEnsemble({ set: { tikTime: 5 } })
  expect([ensemble.ignoredSettings, said]).toEqual([["tikTime"], [expect.stringContaining("tickTime")]])
})

test.each([
  [{ servers: 8 }, "servers: "],
  [{ port: 65535 }, "each server takes the next port"],
  [{ set: { tickTime: "2s" } }, "tickTime: expected a whole number"],
  [{ set: { maxSessionTimeout: 1000 } }, "minSessionTimeout (4000) is above"],
])("%j is refused", (options, says) => expect(startEnsemble(options)).rejects.toThrow(says))
