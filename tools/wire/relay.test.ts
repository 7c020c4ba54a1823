import { once } from "node:events"
import { connect, type Socket } from "node:net"
import { setImmediate as nextTurn } from "node:timers/promises"
import { expect, onTestFinished, test } from "vitest"
import { listen } from "./listen.ts"
import { type RelayOptions, startRelay } from "./relay.ts"

/** Both ends of one connection through a relay. */
async function connectThroughRelay(options: Omit<RelayOptions, "target"> = {}) {
  let accept: (socket: Socket) => void
  const accepted = new Promise<Socket>((resolve) => {
    accept = resolve
  })
  const listener = await listen((socket) => accept(socket))
  const relay = await startRelay({ ...options, target: listener.address })
  const client = connect({ ...relay.address, allowHalfOpen: true })
  onTestFinished(async () => {
    client.destroy()
    await Promise.all([relay.close(), listener.close()])
  })
  const server = await accepted
  server.allowHalfOpen = true
  return { relay, client, server }
}

async function readToEnd(socket: Socket): Promise<string> {
  const chunks: Buffer[] = []
  socket.on("data", (chunk: Buffer) => chunks.push(chunk))
  await once(socket, "end")
  return chunks.join("")
}

test.each([
  ["client", "server"],
  ["server", "client"],
] as const)("a %s that has closed its sending side still gets the whole response", async (first, second) => {
  const ends = await connectThroughRelay()
  ends[first].end("request")
  expect(await readToEnd(ends[second])).toBe("request")
  ends[second].end("x".repeat(1_000_000))
  expect((await readToEnd(ends[first])).length).toBe(1_000_000)
})

test("a paused relay holds back bytes and the end of a connection", async () => {
  const { relay, client, server } = await connectThroughRelay()
  relay.pause()
  const received = Promise.all([readToEnd(server), readToEnd(client)])
  client.end("request")
  server.end()
  for (let turn = 0; turn < 50; turn += 1) await nextTurn()
  expect([server.bytesRead, client.readableEnded]).toEqual([0, false])

  relay.resume()
  expect(await received).toEqual(["request", ""])
})

test("an interceptor can change a request, and lose its response", async () => {
  const { client, server } = await connectThroughRelay({
    intercept: (connection) => (bytes, sender) => {
      if (sender === "server") connection.close()
      return Buffer.from(`${bytes}`.toUpperCase())
    },
  })
  client.end("request")
  expect(await readToEnd(server)).toBe("REQUEST")
  server.write("response")
  expect(await readToEnd(client)).toBe("")
})

test("a reset by the server is reported, and ends the client's connection", async () => {
  const errors: Error[] = []
  const { client, server } = await connectThroughRelay({ onError: (error) => errors.push(error) })
  server.resetAndDestroy()
  await readToEnd(client)
  expect(errors).toMatchObject([{ code: "ECONNRESET" }])
})
