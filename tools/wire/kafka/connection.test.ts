import { cpuUsage } from "node:process"
import { describe, expect, onTestFinished, test } from "vitest"
import { type Call, fakeBroker, type Handlers, listening, offerOf } from "../../../test/helpers/serve/fake-broker.ts"
import { listen } from "../listen.ts"
import { readMessages } from "../message-socket.ts"
import { bootstrap } from "./bootstrap.ts"
import { KafkaConnection } from "./connection.ts"
import { errorCode } from "./errors.ts"
import { writeResponse } from "./server-side.ts"

const patient = { timeout: 600_000 }
const hex = (text: string): Buffer => Buffer.from(text, "hex")

async function connected(handlers: Handlers): Promise<KafkaConnection> {
  const connection = await KafkaConnection.open((await fakeBroker(handlers)).address, patient)
  onTestFinished(() => connection.close())
  return connection
}

describe("a server that is no broker", () => {
  test.each([
    ["HTTP", Buffer.from("HTTP/1.1 400 Bad Request\r\n"), /as text: "HTTP".* may not be a Kafka broker/],
    ["a TLS alert", hex("15030300020250"), /speaks TLS/],
    ["nothing", hex(""), /closed the connection\. It is not a Kafka broker, or it needs TLS/],
  ])("answers %s", async (_, bytes, message) => {
    const address = await listening((socket) => socket.once("data", () => socket.end(bytes)))
    await expect(KafkaConnection.open(address, patient)).rejects.toThrow(message)
  })

  test("has just closed its port", async () => {
    const { address, close } = await listen(() => {})
    close()
    await expect(KafkaConnection.open(address, patient)).rejects.toThrow("connection was refused")
  })

  test("stays silent", async () => {
    const address = await listening((socket) => socket.resume())
    await expect(KafkaConnection.open(address, { timeout: 30 })).rejects.toMatchObject({ kind: "timedOut" })
  })
})

describe("negotiation", () => {
  const refusal = { errorCode: errorCode("UNSUPPORTED_VERSION") }
  test.each([
    ["names its versions", () => ({ ...refusal, apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 2 }] }), 2],
    ["names none", () => refusal, 0],
    ["closes the connection", ({ socket }: Call) => void socket.destroy(), 0],
    ["answers nonsense", ({ id }: Call) => hex(`00000007${id.toString(16).padStart(8, "0")}0000ff`), 0],
  ])("falls back if a broker that lacks our version %s", async (_, refuse, fallback) => {
    const apiKeys = [...offerOf(["Metadata"]).apiKeys, { apiKey: 10_000, minVersion: 1, maxVersion: 2 }]
    const broker = await fakeBroker({ ApiVersions: (call) => (call.version > 2 ? refuse(call) : { apiKeys }) })
    const connection = await KafkaConnection.open(broker.address, patient)
    connection.close()
    expect(broker.received.map(({ version }) => version).slice(1)).toEqual([fallback])
    expect(connection.offered.apiKeys).toEqual(apiKeys)
  })

  test("a call can name its version", async () => {
    const connection = await connected({ Metadata: ({ version }) => ({ controllerId: version }) })
    expect(await connection.call("Metadata", {}, { version: 4 })).toMatchObject({ controllerId: 4 })
  })

  test("the first contact takes an older Metadata if the newest is garbled", async () => {
    const brokers = [{ nodeId: 1, host: "one", port: 1, rack: null }]
    const { address } = await fakeBroker({
      Metadata: (call) => (call.version > 8 ? writeResponse({ ...call, version: 1 }, { brokers }) : { brokers }),
    })
    const { connection, metadata } = await bootstrap(address, { ...patient, listsTopics: true })
    connection.close()
    expect(metadata.brokers).toEqual(brokers)
  })
})

describe("a wrong answer closes the connection", () => {
  test.each<[string, string, (call: Call<"Metadata">) => Buffer | undefined]>([
    ["badLength", "2147483647 bytes, above the limit of 32 MiB", () => hex("7fffffff")],
    ["badLength", "-4 bytes", () => hex("fffffffc")],
    ["garbled", "without a correlation id", () => hex("00000000")],
    ["garbled", "cannot be read", ({ id }) => hex(`00000005${id.toString(16).padStart(8, "0")}ff`)],
    ["unasked", "correlation id 99", (call) => writeResponse({ ...call, id: 99 }, {})],
    ["closedByServer", "in the middle of a message", ({ socket }) => void socket.end(hex("0000001000"))],
  ])("%s: %s", async (kind, message, Metadata) => {
    const connection = await connected({ Metadata })
    expect(await connection.call("Metadata", {})).toBe("NETWORK_EXCEPTION")
    expect(connection.failure).toMatchObject({ kind, message: expect.stringContaining(message) })
    expect(await connection.call("Metadata", {})).toBe("BROKER_NOT_AVAILABLE")
  })

  test.each([
    [undefined, undefined],
    [{}, "answeredSendOnly"],
  ])("to acks=0: %o", async (response, kind) => {
    const connection = await connected({ Produce: () => response, Metadata: () => ({}) })
    expect(connection.sendOnly("Produce", { acks: 0 }, { version: 7 })).toBe(true)
    await connection.call("Metadata", {})
    expect(connection.failure?.kind).toBe(kind)
  })

  test("before that to an earlier request", async () => {
    const connection = await connected({ Fetch: () => undefined, Metadata: () => ({}) })
    await Promise.all([connection.call("Fetch", {}), connection.call("Metadata", {})])
    expect(connection.failure?.kind).toBe("outOfOrder")
  })

  test("or none in time", async () => {
    const connection = await connected({ Metadata: () => undefined })
    expect(await connection.call("Metadata", {}, { timeout: 1 })).toBe("REQUEST_TIMED_OUT")
    expect(connection.isOpen).toBe(false)
  })
})

test("a long message in small chunks is read in linear time", async () => {
  async function* chunks(): AsyncGenerator<Buffer> {
    yield* [hex("01"), hex("000000")]
    for (let count = 0; count < 2 ** 14; count += 1) yield Buffer.alloc(2 ** 10)
    yield hex("0000000107")
  }
  const start = cpuUsage()
  const lengths: number[] = []
  for await (const { length } of readMessages(chunks())) lengths.push(length)
  expect(lengths).toEqual([2 ** 24, 1])
  // To join the chunks each time would copy 137 GB.
  expect(cpuUsage(start).user / 1e6).toBeLessThan(5)
})
