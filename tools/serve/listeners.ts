import type { BrokerId } from "../../src/model/broker/ids.ts"
import { checkOptions } from "../../src/support/validate.ts"
import type { Address } from "../wire/dial.ts"
import { formatAddress } from "../wire/url.ts"
import { parseAdvertised } from "./bound-ports.ts"
import type { ServedListener } from "./library.ts"
import { listenerSchema, securityProtocols } from "./options.ts"
import type { BrokerPorts } from "./ports.ts"
import type { ClusterServer } from "./server.ts"
import type { ClusterOptions, ListenerOptions, SecurityProtocol } from "./types.ts"
import { refuse } from "./usage.ts"

/** The listeners of a cluster. */
export class ClusterListeners {
  readonly byName: Record<string, ServedListener> = Object.create(null)
  readonly #ports: BrokerPorts
  readonly #server: ClusterServer
  readonly #options: ClusterOptions

  constructor(ports: BrokerPorts, server: ClusterServer, options: ClusterOptions) {
    this.#ports = ports
    this.#server = server
    this.#options = options
  }

  async open(name: string, options: ListenerOptions = {}): Promise<ServedListener> {
    checkOptions(listenerSchema, options)
    if (name in this.byName) refuse(`there is already a listener called ${name}`)
    const { protocol = this.#protocolOf(name) } = options
    const advertised = parseAdvertised(options)
    const security =
      protocol === "PLAINTEXT"
        ? {}
        : await (await import("./security.ts")).createSecurity(protocol, advertised.host, this.#options)
    const endpoint = { ...security, name, addresses: new Map<BrokerId, Address>() }
    const { bound, close } = await this.#server.bound.bindEach(
      this.#server.driver.brokers,
      options,
      endpoint.addresses,
      (broker, socket) => this.#ports.accept(endpoint, broker, socket),
    )
    const brokers = [...endpoint.addresses.values()].map(formatAddress)
    this.byName[name] = {
      url: `kafka://${brokers.join()}`,
      brokers,
      bootstrapServers: brokers.join(),
      protocol,
      bound,
      ca: security.ca,
      close: () => {
        // A later listener may have taken the name, and a second `close` must not remove that one.
        if (this.byName[name]?.bound === bound) delete this.byName[name]
        return close()
      },
    }
    return this.byName[name]
  }

  #protocolOf(name: string): SecurityProtocol {
    const { tls, users } = this.#options
    return (
      securityProtocols.find((one) => one === name.toUpperCase()) ??
      `${users ? "SASL_" : ""}${tls ? "SSL" : "PLAINTEXT"}`
    )
  }
}
