// Simulates network partitions between real servers. Each connection between two servers passes through a relay, which
// is a TCP proxy in this process. To cut a link, the relays of its connections stop forwarding.

import type { RelayConnection } from "../wire/relay.ts"

/** A server's id. In a Kafka cluster, `zookeeper` stands for all ZooKeeper servers. */
export type LinkedServer = number | "zookeeper"

interface Route {
  /** The server that opened the connection. */
  readonly from: LinkedServer
  readonly to: LinkedServer
  readonly isReplication?: boolean
}

const nameLink = (one: LinkedServer, other: LinkedServer): string => [one, other].sort().join("-")

/**
 * The network between real servers. A cut link is silent, so servers notice it only by their timeouts. Healing delivers
 * the bytes that wait, unless one side has given up their connection. Clients are not affected.
 */
export class ServerLinks {
  readonly #routes = new Map<RelayConnection, Route>()
  readonly #blocked = new Set<RelayConnection>()
  readonly #cut = new Set<string>()
  readonly #held = new Set<string>()

  /** Cuts both directions, for all roles of the two servers. */
  cut(one: LinkedServer, other: LinkedServer): void {
    this.#cut.add(nameLink(one, other))
    this.#update()
  }

  heal(one: LinkedServer, other: LinkedServer): void {
    this.#cut.delete(nameLink(one, other))
    this.#update()
  }

  isCut(one: LinkedServer, other: LinkedServer): boolean {
    return this.#cut.has(nameLink(one, other))
  }

  /**
   * For Kafka: holds only the requests and responses of a follower's replica fetchers. The metadata log is not
   * affected.
   */
  holdFetches(follower: number, leader: number): void {
    this.#held.add(`${follower}>${leader}`)
    this.#update()
  }

  releaseFetches(follower: number, leader: number): void {
    this.#held.delete(`${follower}>${leader}`)
    this.#update()
  }

  /** Ends all cuts and holds. */
  healAll(): void {
    this.#cut.clear()
    this.#held.clear()
    this.#update()
  }

  /** A relay calls this before it forwards the first bytes of a connection. */
  add(connection: RelayConnection, route: Route): void {
    this.#routes.set(connection, route)
    this.#update()
  }

  /**
   * Pauses the connections that are now cut or held, and resumes the others. A connection that one side has ended
   * meanwhile is closed instead, so that its waiting bytes are not delivered.
   */
  #update(): void {
    for (const [connection, { from, to, isReplication }] of this.#routes) {
      if (this.isCut(from, to) || (isReplication && this.#held.has(`${from}>${to}`))) {
        this.#blocked.add(connection)
        connection.pause()
        continue
      }
      const hasEnded = connection.hasEnded("client") || connection.hasEnded("server")
      if (hasEnded) this.#routes.delete(connection)
      if (!this.#blocked.delete(connection)) continue
      if (hasEnded) connection.close()
      else connection.resume()
    }
  }
}
