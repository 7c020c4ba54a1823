import { isIPv6, type Socket } from "node:net"
import { QuorateError } from "../../src/support/errors.ts"
import type { Address } from "../wire/dial.ts"
import { listen, type TcpListener } from "../wire/listen.ts"
import { formatAddress, splitAddress } from "../wire/url.ts"
import type { ListenerOptions } from "./types.ts"
import { refuse } from "./usage.ts"

export const loopback = "127.0.0.1"

export const isWildcardHost = (host: string): boolean => host === "0.0.0.0" || host === "::"

const reasons: Readonly<Record<string, string>> = {
  EADDRINUSE: "another program has that port. Choose another port, or 0 for a free one",
  EADDRNOTAVAIL: "this machine does not have that address. To give it to clients, use the option advertise",
  EACCES: "this user may not use that port. Choose one above 1023",
}

/** The ports of one listener. */
interface ListenerPorts {
  readonly bound: string[]
  close(): Promise<void>
}

/** All ports that a cluster or an ensemble has bound. */
export class BoundPorts {
  readonly #all = new Set<TcpListener>()
  readonly #node: string
  #isClosed = false

  /** `node` is the word for a node in messages: "broker" or "server". */
  constructor(node: string) {
    this.#node = node
  }

  /**
   * Binds one port for each node, and adds the addresses that clients use to `addresses`. A node that is down keeps its
   * port, so that nothing else can take it.
   */
  async bindEach(
    ids: readonly number[],
    options: ListenerOptions,
    addresses: Map<number, Address>,
    accept: (id: number, socket: Socket) => void,
  ): Promise<ListenerPorts> {
    const { host = loopback, port = 0 } = options
    const advertised = parseAdvertised(options)
    for (const [option, first = 0] of Object.entries({ port, advertise: advertised.port }))
      if (first + ids.length > 65536) refuse(`${option}: each ${this.#node} takes the next port, and the last is 65535`)
    const own: TcpListener[] = []
    const close = (): Promise<void> => this.#release(own.splice(0))
    for (const [index, id] of ids.entries()) {
      // Port 0 stays 0 for each node, so that each gets a free port.
      const one = await this.bind({ host, port: port && port + index }, (socket) => accept(id, socket)).catch((error) =>
        close().then(() => Promise.reject(error)),
      )
      own.push(one)
      addresses.set(id, { ...advertised, port: advertised.port ? advertised.port + index : one.address.port })
    }
    return { bound: own.map(({ address }) => formatAddress(address)), close }
  }

  async bind(address: Address, accept: (socket: Socket) => void): Promise<TcpListener> {
    if ([...this.#all].some((one) => formatAddress(one.address) === formatAddress(address)))
      refuse(
        `${formatAddress(address)} is needed twice. A listener takes one port for each ${this.#node}, so choose ports further apart`,
      )
    const listener = await listen(accept, address).catch((cause: NodeJS.ErrnoException) => {
      const reason = reasons[`${cause.code}`] ?? cause.message
      throw new QuorateError("USAGE", `cannot listen on ${formatAddress(address)}: ${reason}`, { cause })
    })
    if (this.#isClosed) return listener.close().then(() => refuse("the cluster has stopped"))
    this.#all.add(listener)
    return listener
  }

  close(): Promise<void> {
    this.#isClosed = true
    return this.#release([...this.#all])
  }

  async #release(listeners: readonly TcpListener[]): Promise<void> {
    await Promise.all(listeners.map((one) => one.close().then(() => this.#all.delete(one))))
  }
}

/** The host that clients connect to, and the first port if it is mapped. */
export function parseAdvertised({
  host = loopback,
  advertise = host,
}: ListenerOptions): NonNullable<ReturnType<typeof splitAddress>> {
  const address = isIPv6(advertise) ? { host: advertise } : splitAddress(advertise)
  if (address === undefined || address.port === 0) refuse(`advertise: expected HOST or HOST:PORT, found ${advertise}`)
  if (isWildcardHost(address.host))
    refuse(`clients cannot connect to ${address.host}. Set the option advertise to the host that they should use`)
  return address
}
