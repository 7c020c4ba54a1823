import type { Moment, Undo } from "../../../serve/index.ts"
import { ByteWriter } from "../../../wire/bytes.ts"
import type { KafkaResponses } from "../../../wire/kafka/messages.ts"
import type { RelayConnection, RelayInterceptor, TcpRelay } from "../../../wire/relay.ts"
import { startRelay } from "../../../wire/relay.ts"
import type { ChaosCluster } from "../interface.ts"
import type { ConnectionHost, ProxiedRequest } from "./connection.ts"
import { ProxiedConnection } from "./connection.ts"

const host = "127.0.0.1"
/** How often to look for connections that have closed with requests under way. */
const sweepMs = 100

interface ProxyOptions extends Pick<ConnectionHost, "prepare" | "conclude"> {
  /** The port of each broker, from broker 1 on. */
  readonly brokerPorts: readonly number[]
  onError(error: unknown): void
}

interface ProxyPort {
  readonly broker: number
  open(): Promise<TcpRelay>
  /** Undefined while the port refuses connections. */
  relay: Promise<TcpRelay | undefined>
}

interface TrafficHold {
  isChosen(request: ProxiedRequest): boolean
  readonly released: Promise<void>
}

/** A host and a port, as each API version has them after the host's length. */
const encodeAddress = (port: number): Buffer => new ByteWriter().bytes(Buffer.from(host)).number("int32", port).done()

/** The proxies between the instances of an application and real brokers. */
export class BrokerProxies {
  readonly #options: ProxyOptions
  readonly #ports = new Set<ProxyPort>()
  readonly #connections = new Map<ProxiedConnection, { readonly broker: number; close(): void }>()
  readonly #watchers = new Set<(request: ProxiedRequest, moment: Moment) => void>()
  readonly #holds = new Set<TrafficHold>()
  readonly #cuts = new Set<{ readonly broker: number }>()
  readonly #topicNames = new Map<string, string>()
  readonly #sweeper = setInterval(() => this.#sweep(), sweepMs).unref()

  constructor(options: ProxyOptions) {
    this.#options = options
  }

  /** Opens one port for each broker. A client that begins at one of them learns only of these. */
  async listen(listener: string, numbers: readonly number[]): ReturnType<ChaosCluster["listen"]> {
    const routes = this.#options.brokerPorts.map((target, index) => ({
      broker: index + 1,
      target,
      port: numbers[index] ?? 0,
    }))
    const addresses = routes.map(({ target, port }) => ({ real: encodeAddress(target), proxied: encodeAddress(port) }))
    function rewriteAddresses(bytes: Buffer): void {
      for (const { real, proxied } of addresses)
        for (let at = bytes.indexOf(real); at >= 0; at = bytes.indexOf(real, at + 1)) proxied.copy(bytes, at)
    }
    const ports = routes.map(({ broker, target, port }): ProxyPort => {
      const intercept = (relayed: RelayConnection) => this.#accept(relayed, { listener, broker, rewriteAddresses })
      return {
        broker,
        open: () => startRelay({ target: { host, port: target }, port, intercept }),
        relay: Promise.resolve(undefined),
      }
    })
    for (const port of ports) this.#ports.add(port)
    await this.#update(ports)
    return { brokers: numbers.map((port) => `${host}:${port}`), close: () => this.#remove(ports) }
  }

  watch(watcher: (request: ProxiedRequest, moment: Moment) => void): Undo {
    this.#watchers.add(watcher)
    return () => this.#watchers.delete(watcher)
  }

  /** Holds back the chosen requests and responses, including one that watchers are seeing now. */
  hold(isChosen: TrafficHold["isChosen"]): Undo {
    let release = (): void => {}
    const released = new Promise<void>((resolve) => {
      release = resolve
    })
    const hold = { isChosen, released }
    this.#holds.add(hold)
    return () => {
      this.#holds.delete(hold)
      release()
    }
  }

  /** Closes the connections to a broker, and refuses new ones. */
  cut(broker: number): Undo {
    const cut = { broker }
    const update = () => this.#update([...this.#ports]).catch(this.#options.onError)
    this.#cuts.add(cut)
    for (const connection of this.#connections.values()) if (connection.broker === broker) connection.close()
    void update()
    return () => {
      if (this.#cuts.delete(cut)) void update()
    }
  }

  close(): Promise<void> {
    clearInterval(this.#sweeper)
    this.#watchers.clear()
    return this.#remove([...this.#ports])
  }

  #remove(ports: readonly ProxyPort[]): Promise<void> {
    for (const port of ports) this.#ports.delete(port)
    return this.#update(ports)
  }

  /** Opens or closes each port, after its previous change. */
  async #update(ports: readonly ProxyPort[]): Promise<void> {
    for (const port of ports)
      port.relay = port.relay
        .catch(() => undefined)
        .then(async (relay) => {
          if (this.#ports.has(port) && ![...this.#cuts].some(({ broker }) => broker === port.broker))
            return relay ?? port.open()
          await relay?.close()
          return undefined
        })
    await Promise.all(ports.map(({ relay }) => relay))
  }

  #accept(
    relayed: RelayConnection,
    route: Pick<ConnectionHost, "listener" | "broker" | "rewriteAddresses">,
  ): RelayInterceptor {
    const connection = new ProxiedConnection(relayed, {
      ...route,
      prepare: (request) => this.#options.prepare(request).catch(this.#options.onError),
      conclude: this.#options.conclude,
      admit: (request) => this.#admit(request),
      announce: (request, moment) => this.#announce(request, moment),
      topicName: ({ name, topic, topicId }) => `${name || topic || this.#topicNames.get(`${topicId}`) || ""}`,
    })
    this.#connections.set(connection, { broker: route.broker, close: relayed.close })
    return connection.intercept
  }

  async #admit(request: ProxiedRequest): Promise<void> {
    // The loop also visits the holds that begin while it waits.
    for (const hold of this.#holds) if (hold.isChosen(request)) await hold.released
  }

  #announce(request: ProxiedRequest, moment: Moment): void {
    if (request.api === "Metadata" && request.response)
      for (const { topicId, name } of (request.response as KafkaResponses["Metadata"]).topics)
        if (name) this.#topicNames.set(topicId, name)
    for (const watcher of [...this.#watchers]) watcher(request, moment)
  }

  #sweep(): void {
    for (const connection of this.#connections.keys()) {
      if (!connection.isClosed) continue
      connection.abandon()
      this.#connections.delete(connection)
    }
  }
}
