import type { Socket } from "node:net"
import { listen } from "../../../tools/wire/listen.ts"
import { JuteReader, JuteWriter } from "../../../tools/wire/zookeeper/jute.ts"
import { opcodes } from "../../../tools/wire/zookeeper/operations.ts"
import { FakeClientConnection, type FakeServerState, isWrite } from "./client-connection.ts"
import type { FakeServerBug } from "./flaws.ts"
import { Tree } from "./tree.ts"
import { Watcher } from "./watcher.ts"

export interface FakeZooKeeper {
  readonly url: string
  /** All nodes, except / and /zookeeper. */
  paths(): readonly string[]
  /** The most connections that were open at once. */
  mostConnections(): number
  close(): Promise<void>
}

/** A ZooKeeper in this process, on loopback, with at most one flaw. It begins with some `nodes`, and its sessions never expire. */
export async function startFakeZooKeeper(flaw?: FakeServerBug, nodes: readonly string[] = []): Promise<FakeZooKeeper> {
  const has = (one: FakeServerBug): boolean => one === flaw
  const world: FakeServerState = { has, tree: new Tree(has, nodes), sessions: new Map(), watchers: new Set() }
  const sockets = new Set<Socket>()
  let mostConnections = 0
  const { address, close } = await listen((socket) => {
    mostConnections = Math.max(mostConnections, sockets.add(socket).size)
    socket.on("close", () => sockets.delete(socket))
    serve(world, socket)
  })
  return {
    url: `zookeeper://127.0.0.1:${address.port}`,
    paths: () => world.tree.below("/").filter((path) => path !== "/zookeeper"),
    mostConnections: () => mostConnections,
    close: async () => close(),
  }
}

const typeOf = (message: Buffer): number => message.readInt32BE(4)

const newer: readonly number[] = [opcodes.create2, opcodes.getChildren2, opcodes.setWatches, opcodes.addWatch]

function serve(world: FakeServerState, socket: Socket): void {
  const { has, watchers } = world
  const send = (message: Buffer): void => void socket.write(new JuteWriter().buffer(message).done())
  const watcher = new Watcher(has, send)
  const client = new FakeClientConnection(world, watcher)
  watchers.add(watcher)
  socket.on("close", () => watchers.delete(watcher))

  const respond = (type: number, answer: Buffer): void => {
    const atMulti = (flaw: FakeServerBug): boolean => type === opcodes.multi && has(flaw)
    if (atMulti("closes at a multi") || (newer.includes(type) && has("closes at newer requests"))) socket.destroy()
    else if (atMulti("announces gigabytes at a multi")) socket.write(new JuteWriter().int(2e9).done())
    else if (atMulti("cuts the answer to a multi short")) send(answer.subarray(0, 18))
    else if (!atMulti("hangs at a multi")) watcher.answer(answer)
  }
  onMessages(socket, (messages) => {
    if (has("never greets")) return
    if (client.session === 0n) return send(client.handshake(new JuteReader(messages[0] as Buffer)))
    // Without a flaw, each answer leaves before the events of the next request.
    const early = has("runs waiting writes before waiting reads") ? messages.filter((one) => isWrite(typeOf(one))) : []
    const answers = new Map(early.map((one) => [one, client.answer(one)]))
    const isBackwards =
      has("answers waiting requests backwards") && messages.some((one) => typeOf(one) === opcodes.setData)
    for (const message of isBackwards ? messages.toReversed() : messages)
      respond(typeOf(message), answers.get(message) ?? client.answer(message))
  })
}

/** Hands on the messages that have arrived together. */
function onMessages(socket: Socket, receive: (messages: readonly Buffer[]) => void): void {
  let bytes = Buffer.alloc(0)
  socket.on("data", (chunk: Buffer) => {
    if (chunk.toString() === "srvr") return void socket.end("Mode: standalone\n")
    const messages: Buffer[] = []
    for (bytes = Buffer.concat([bytes, chunk]); bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE();) {
      const end = 4 + bytes.readInt32BE()
      messages.push(bytes.subarray(4, end))
      bytes = bytes.subarray(end)
    }
    if (messages.length > 0) receive(messages)
  })
}
