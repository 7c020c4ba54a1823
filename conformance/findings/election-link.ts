import type { ServerProperties } from "../../tools/real-servers/server-processes.ts"
import { type RelaySide, startRelay, type TcpRelay } from "../../tools/wire/relay.ts"

const host = "127.0.0.1"

/** Of a broker's requests, only its election has the data of /controller. */
const electionRequest = Buffer.from('"brokerid":')

/** The end of an `exists` request that sets a watch: its type, the length of the path, the path, and `true`. */
const watchRequest = Buffer.from("\0\0\0\x03\0\0\0\x0b/controller\x01", "latin1")

/** The network between one broker and ZooKeeper. It can delay the request with which the broker stands as controller, and changes no bytes. */
export class ElectionLink {
  /** ZooKeeper's own port. */
  serverPort = 0
  /** Whether an election request waits. */
  isStanding = false
  /** Whether the broker has set its watch on /controller since that request went on. */
  hasWatchedAgain = false
  #relay: TcpRelay | undefined
  #released: Promise<void> | undefined
  #release = (): void => {}

  static async open(): Promise<ElectionLink> {
    const link = new ElectionLink()
    link.#relay = await startRelay({
      target: () => ({ host, port: link.serverPort }),
      intercept: () => (bytes, sender) => link.#forward(bytes, sender),
    })
    return link
  }

  /** The settings of a broker that connects through this link. */
  route(settings: ServerProperties): ServerProperties {
    this.serverPort = Number(String(settings["zookeeper.connect"]).split(":")[1])
    return { ...settings, "zookeeper.connect": `${host}:${this.#relay?.address.port}` }
  }

  /** The next election request waits, and all later requests of its connection behind it. */
  holdElection(): void {
    this.#released = new Promise((resolve) => {
      this.#release = resolve
    })
  }

  release(): void {
    this.isStanding = false
    this.hasWatchedAgain = false
    this.#released = undefined
    this.#release()
  }

  async close(): Promise<void> {
    this.release()
    await this.#relay?.close()
  }

  async #forward(bytes: Buffer, sender: RelaySide): Promise<Buffer> {
    if (sender === "server") return bytes
    if (bytes.includes(watchRequest)) this.hasWatchedAgain = true
    if (this.#released === undefined || !bytes.includes(electionRequest)) return bytes
    this.isStanding = true
    await this.#released
    return bytes
  }
}
