import type { Socket } from "node:net"

/** The network between a client and a server. While it is silent or slow, bytes wait in order, as with TCP. */
export class ClientSocketLink {
  readonly #socket: Socket
  readonly #isSilent: () => boolean
  #unsent: Buffer[] = []
  #unsentBytes = 0
  #wake: (() => void) | undefined
  #isHeld = false
  #isClosed = false

  constructor(socket: Socket, isSilent: () => boolean) {
    this.#socket = socket
    this.#isSilent = isSilent
  }

  /** Whether the server has closed its end. The client may not know it yet. */
  get isClosed(): boolean {
    return this.#isClosed
  }

  /** The bytes that the client has not taken. */
  get backlog(): number {
    return this.#unsentBytes + this.#socket.writableLength
  }

  /** Resolves when the client's next message gets through, and never if the client gives up before. */
  async arrival(): Promise<void> {
    while (this.#isSilent())
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
  }

  send(bytes: Buffer): void {
    if (this.#isClosed) return
    this.#unsent.push(bytes)
    this.#unsentBytes += bytes.length
    this.flush()
  }

  /** Nothing leaves until `work` has ended. If the link closes before that, it is lost. */
  async holding(work: () => Promise<void>): Promise<void> {
    this.#isHeld = true
    await work()
    this.#isHeld = false
    this.flush()
  }

  close(): void {
    if (this.#isHeld) this.#unsent = []
    this.#isHeld = false
    this.#isClosed = true
    this.flush()
  }

  flush(): void {
    if (this.#isHeld || this.#isSilent()) return
    this.#wake?.()
    for (const bytes of this.#unsent.splice(0)) this.#socket.write(bytes)
    this.#unsentBytes = 0
    if (this.#isClosed && this.#socket.writable) this.#socket.destroySoon()
  }
}
