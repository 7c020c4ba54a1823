import { isIPv6 } from "node:net"
import type { BrokerId } from "../model/broker/ids.ts"
import { QuorateError } from "../support/errors.ts"
import { checkOptions } from "../support/validate.ts"
import type { Address } from "../wire/dial.ts"
import { type Listener, listen } from "../wire/listen.ts"
import { addressText, splitAddress } from "../wire/url.ts"
import type { ServedListener } from "./library.ts"
import { listenerSchema, securityProtocols } from "./options.ts"
import type { Ports } from "./ports.ts"
import type { ClusterOptions, ListenerOptions, SecurityProtocol } from "./types.ts"
import { refuse } from "./usage.ts"

export const loopback = "127.0.0.1"

const reasons: Readonly<Record<string, string>> = {
  EADDRINUSE: "another program has that port. Choose another port, or 0 for a free one",
  EADDRNOTAVAIL: "this machine does not have that address. To give it to clients, use the option advertise",
  EACCES: "this user may not use that port. Choose one above 1023",
  ERR_SOCKET_BAD_PORT: "each broker takes the next port, and the last is 65535",
}

/** The listeners of a cluster, and all ports that it has bound. */
export class Listeners {
  readonly byName: Record<string, ServedListener> = Object.create(null)
  readonly #bound = new Set<Listener>()
  readonly #ports: Ports
  readonly #brokers: readonly BrokerId[]
  readonly #options: ClusterOptions
  #isClosed = false

  constructor(ports: Ports, brokers: readonly BrokerId[], options: ClusterOptions) {
    this.#ports = ports
    this.#brokers = brokers
    this.#options = options
  }

  /** Binds one port for each broker. A broker that is down keeps its port, so that nothing else can take it. */
  async open(name: string, options: ListenerOptions = {}): Promise<ServedListener> {
    checkOptions(listenerSchema, options)
    if (name in this.byName) refuse(`there is already a listener called ${name}`)
    const { host = loopback, port = 0, protocol = this.#protocolOf(name) } = options
    const advertised = advertisedBy(options)
    if ((advertised.port ?? 0) + this.#brokers.length > 65536) refuse(`advertise: ${reasons.ERR_SOCKET_BAD_PORT}`)
    const security =
      protocol === "PLAINTEXT"
        ? {}
        : await (await import("./security.ts")).securityOf(protocol, advertised.host, this.#options)
    const endpoint = { ...security, name, addresses: new Map<BrokerId, Address>() }
    const own: Listener[] = []
    for (const [index, broker] of this.#brokers.entries()) {
      const one = await this.bind({ host, port: port && port + index }, (socket) =>
        this.#ports.accept(endpoint, broker, socket),
      ).catch((error) => this.#release(own).then(() => Promise.reject(error)))
      own.push(one)
      endpoint.addresses.set(broker, {
        ...advertised,
        port: advertised.port ? advertised.port + index : one.address.port,
      })
    }
    const brokers = [...endpoint.addresses.values()].map(addressText)
    this.byName[name] = {
      url: `kafka://${brokers.join()}`,
      brokers,
      bootstrapServers: brokers.join(),
      protocol,
      bound: own.map(({ address }) => addressText(address)),
      ca: security.ca,
      close: () => {
        if (own.length > 0) delete this.byName[name]
        return this.#release(own.splice(0))
      },
    }
    return this.byName[name]
  }

  /** Binds one port, which closes with the cluster. */
  async bind(address: Address, accept: Parameters<typeof listen>[0]): Promise<Listener> {
    if ([...this.#bound].some((one) => addressText(one.address) === addressText(address)))
      refuse(
        `${addressText(address)} is needed twice. A listener takes one port for each broker, so choose ports further apart`,
      )
    const listener = await listen(accept, address).catch((cause: NodeJS.ErrnoException) => {
      const reason = reasons[`${cause.code}`] ?? cause.message
      throw new QuorateError("USAGE", `cannot listen on ${addressText(address)}: ${reason}`, { cause })
    })
    if (this.#isClosed) return listener.close().then(() => refuse("the cluster has stopped"))
    this.#bound.add(listener)
    return listener
  }

  close(): Promise<void> {
    this.#isClosed = true
    return this.#release([...this.#bound])
  }

  async #release(listeners: readonly Listener[]): Promise<void> {
    await Promise.all(listeners.map((one) => one.close().then(() => this.#bound.delete(one))))
  }

  #protocolOf(name: string): SecurityProtocol {
    const { tls, users } = this.#options
    return (
      securityProtocols.find((one) => one === name.toUpperCase()) ??
      `${users ? "SASL_" : ""}${tls ? "SSL" : "PLAINTEXT"}`
    )
  }
}

/** The host that clients connect to, and broker 1's port if it is mapped. */
export function advertisedBy({
  host = loopback,
  advertise = host,
}: ListenerOptions): NonNullable<ReturnType<typeof splitAddress>> {
  const address = isIPv6(advertise) ? { host: advertise } : splitAddress(advertise)
  if (address === undefined || address.port === 0) refuse(`advertise: expected HOST or HOST:PORT, found ${advertise}`)
  if (address.host === "0.0.0.0" || address.host === "::")
    refuse(`clients cannot connect to ${address.host}. Set the option advertise to the host that they should use`)
  return address
}
