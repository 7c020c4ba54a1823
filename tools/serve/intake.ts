import type { Socket } from "node:net"
import { ConnectionError } from "../wire/connection-error.ts"
import { DecodeError } from "../wire/decode-error.ts"
import type { FrameDecoder } from "../wire/message-socket.ts"
import type { ServerHost } from "./host.ts"

/** The limit for the bytes of all requests that have arrived in part, or that wait for their turn. */
const bufferedMax = 256 * 2 ** 20

/** A connection is paused while more than this many bytes wait behind the request that is being handled. */
const queuedMax = 2 ** 20

export interface RequestReader {
  readonly socket: Socket
  readonly frames: FrameDecoder
  /** May throw `DecodeError`. */
  handle(message: Buffer): Promise<void>
  /** Closes the connection, and tells the user why. */
  refuse(reason: string): void
}

/** Reads the requests of all connections within one memory limit. It hands on one request of a connection at a time. */
export class RequestIntake {
  readonly #host: ServerHost
  readonly #limit: string
  readonly #busy = new WeakSet<RequestReader>()
  #buffered = 0

  /** `limit` is how messages name the largest allowed request, such as "32 MiB". */
  constructor(host: ServerHost, limit: string) {
    this.#host = host
    this.#limit = limit
  }

  read(reader: RequestReader): void {
    const { socket, frames } = reader
    socket.on("close", () => {
      this.#buffered -= frames.size
    })
    socket.on("data", (chunk: Buffer) => {
      frames.add(chunk)
      this.#buffered += chunk.length
      if (this.#buffered > bufferedMax) reader.refuse("unfinished requests take more than 256 MiB")
      else if (!this.#busy.has(reader)) void this.#work(reader)
      else if (frames.size > queuedMax) socket.pause()
    })
  }

  async #work(reader: RequestReader): Promise<void> {
    const { socket, frames } = reader
    this.#busy.add(reader)
    try {
      while (!socket.destroyed) {
        const message = frames.next()
        if (message === undefined) break
        // The four bytes of the message's length were counted too.
        this.#buffered -= 4 + message.length
        await reader.handle(message)
        if (socket.writableNeedDrain) await new Promise((resolve) => socket.once("drain", resolve))
      }
    } catch (error) {
      if (error instanceof ConnectionError)
        reader.refuse(`it sent TLS, another protocol, or a request of more than ${this.#limit}`)
      else if (error instanceof DecodeError) reader.refuse(error.message)
      else {
        this.#host.fail(error)
        socket.destroy()
      }
    }
    this.#busy.delete(reader)
    if (socket.isPaused()) socket.resume()
  }
}
