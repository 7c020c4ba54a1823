import { QuorateError } from "../../../src/support/errors.ts"
import { describeFileError } from "../../../src/support/file.ts"
import type { Address } from "../../wire/dial.ts"
import type { TcpListener } from "../../wire/listen.ts"
import type { RelayConnection, RelayInterceptor, RelaySide } from "../../wire/relay.ts"
import { startRelay } from "../../wire/relay.ts"
import { formatAddress } from "../../wire/url.ts"
import { freePort } from "../core/ports.ts"
import type { ChaosSetup } from "../options/resolved.ts"
import type { KafkaRunContext } from "./context.ts"

/**
 * A request to a dependency, or its response. The proxy knows no protocol, so it assumes that a new message begins
 * whenever the direction of the bytes changes.
 */
export interface ProxyExchange {
  /** Such as `dependency 127.0.0.1:5432`. */
  readonly lane: string
  readonly isResponse: boolean
  /** Closes the connection, which loses these bytes. */
  lose(): void
  hold(until: Promise<unknown>): void
  /** Closes all connections, and refuses new ones for a while. */
  refuse(until: Promise<unknown>): Promise<void>
}

type Watcher = (exchange: ProxyExchange) => void

/** Opens a TCP proxy to a database or another service, and returns its address. */
export async function openProxy(
  { journal, log, defer }: KafkaRunContext,
  target: ChaosSetup["proxy"][number],
  watch: Watcher,
): Promise<Address> {
  const lane = `dependency ${formatAddress(target)}`
  const port = target.listenPort ?? (await freePort(defer))
  function intercept(connection: RelayConnection): RelayInterceptor {
    journal.use("calls", lane)
    let lastSender: RelaySide = "server"
    return async (bytes, sender) => {
      if (sender === lastSender) return bytes
      lastSender = sender
      const holds: Promise<unknown>[] = []
      watch({
        lane,
        isResponse: sender === "server",
        lose: connection.close,
        hold: (until) => holds.push(until),
        refuse,
      })
      if (holds.length === 0) return bytes
      await Promise.all(holds)
      // What a killed process had in flight need not arrive.
      if (connection.hasEnded(sender)) connection.close()
      return bytes
    }
  }
  const onError = (error: Error): void => log.print(lane, `error: ${describeFileError(error)}`)
  const open = (): Promise<TcpListener> =>
    startRelay({ target, port, intercept, onError }).catch((error) => {
      throw new QuorateError("USAGE", `--proxy: cannot listen on port ${port}: ${describeFileError(error)}`)
    })
  let listener = open()
  async function refuse(until: Promise<unknown>): Promise<void> {
    await Promise.all([(await listener).close(), until])
    if (!journal.isOver) listener = open()
    await listener
  }
  const { address } = await listener
  defer(async () => (await listener).close())
  return address
}
