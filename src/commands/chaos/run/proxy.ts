import { connect, type Socket } from "node:net"
import { Transform } from "node:stream"
import { QuorateError } from "../../../support/errors.ts"
import { reason } from "../../../support/file.ts"
import type { Address } from "../../../wire/dial.ts"
import { type Listener, listen } from "../../../wire/listen.ts"
import { addressText } from "../../../wire/url.ts"
import { freePort } from "../core/ports.ts"
import type { Setup } from "../options/setup.ts"
import type { Stage } from "./stage.ts"

/** Bytes on their way to a dependency, or back. The proxy knows no protocol: a request is what follows a response. */
export interface Exchange {
  /** Such as `dependency 127.0.0.1:5432`. */
  readonly lane: string
  readonly isResponse: boolean
  /** Closes the connection, which loses these bytes. */
  lose(): void
  hold(until: Promise<unknown>): void
  /** Closes all connections, and refuses new ones for a while. */
  refuse(until: Promise<unknown>): Promise<void>
}

type Watcher = (exchange: Exchange) => void

function relay(client: Socket, server: Socket, watch: (part: Omit<Exchange, "lane" | "refuse">) => void): void {
  const lose = (): void => void [client.destroy(), server.destroy()]
  let speaker = server
  for (const [from, to] of [
    [client, server],
    [server, client],
  ] as const) {
    const gate = new Transform({
      transform(bytes, _, pass) {
        const holds: Promise<unknown>[] = []
        if (speaker !== from) watch({ isResponse: from === server, lose, hold: (until) => holds.push(until) })
        speaker = from
        if (holds.length === 0) pass(null, bytes)
        // What a killed process had in flight need not arrive.
        else void Promise.all(holds).then(() => (from.destroyed ? lose() : pass(null, bytes)))
      },
    })
    from
      .on("close", () => from.readableEnded || lose())
      .pipe(gate)
      .pipe(to)
  }
}

/** Opens a TCP proxy to a database or another service, and returns its address. */
export async function openProxy(
  { journal, log, defer }: Stage,
  target: Setup["proxy"][number],
  watch: Watcher,
): Promise<Address> {
  const lane = `dependency ${addressText(target)}`
  const port = target.listenPort ?? (await freePort(defer))
  const servers = new Set<Socket>()
  function accept(client: Socket): void {
    journal.use("calls", lane)
    const server = connect({ host: target.host, port: target.port, noDelay: true })
    servers.add(server)
    server.on("close", () => servers.delete(server)).on("error", (error) => log.print(lane, `error: ${reason(error)}`))
    relay(client, server, (part) => watch({ ...part, lane, refuse }))
  }
  const open = (): Promise<Listener> =>
    listen(accept, { port }).catch((error) => {
      throw new QuorateError("USAGE", `--proxy: cannot listen on port ${port}: ${reason(error)}`)
    })
  let listener = open()
  async function refuse(until: Promise<unknown>): Promise<void> {
    await Promise.all([(await listener).close(), until])
    if (!journal.isOver) listener = open()
    await listener
  }
  const { address } = await listener
  defer(async () => {
    for (const server of servers) server.destroy()
    await (await listener).close()
  })
  return address
}
