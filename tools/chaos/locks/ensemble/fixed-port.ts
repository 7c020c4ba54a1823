import { once } from "node:events"
import { connect, createServer, type Socket } from "node:net"
import { QuorateError } from "../../../../src/support/errors.ts"
import type { ChaosRunContext } from "../../core/run-context.ts"
import type { ChaosEnsemble } from "./interface.ts"
import { findClientInode, findSocketOwner } from "./socket-owner.ts"

function relay(from: Socket, to: Socket): void {
  from.pipe(to)
  from.on("error", () => to.destroy()).on("close", () => to.destroySoon())
}

/**
 * Also serves an ensemble from `port` on. Each connection is forwarded to the listener of the instance that has opened
 * it.
 */
export async function addFixedPorts(
  ensemble: ChaosEnsemble,
  port: number,
  { defer }: Pick<ChaosRunContext, "defer">,
): Promise<ChaosEnsemble> {
  const addresses = new Map<string | undefined, readonly string[]>()
  function forward(client: Socket, index: number): void {
    const inode = findClientInode(client)
    const own = inode === undefined ? undefined : addresses.get(findSocketOwner(inode))
    // A client that belongs to no instance is another program, and goes to the ensemble's own listener. But if a second
    // look shows that its socket is gone, it may be an instance that has just died, so the connection is dropped.
    if (own === undefined && findClientInode(client) === undefined) {
      client.destroy()
      return
    }
    const target = new URL(`tcp://${(own ?? ensemble.servers)[index]}`)
    const upstream = connect({ host: target.hostname, port: Number(target.port), noDelay: true })
    relay(client, upstream)
    relay(upstream, client)
  }
  for (const index of ensemble.servers.keys()) {
    const server = createServer({ noDelay: true }, (client) => forward(client, index))
    defer(() => server.close())
    await once(server.listen(port + index, "127.0.0.1"), "listening").catch(({ code }: NodeJS.ErrnoException) => {
      throw new QuorateError(
        "USAGE",
        `cannot listen on port ${port + index} (${code}). Free it, choose another --port, or give the application {zookeeper}`,
      )
    })
  }
  return {
    ...ensemble,
    async listen(instance) {
      const listener = await ensemble.listen(instance)
      addresses.set(instance, listener.servers)
      return listener
    },
  }
}
