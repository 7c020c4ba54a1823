import { createServer, type Server } from "node:net"

/**
 * The system gives ports from 32768 on to outgoing connections, so a server that restarts might find its port taken.
 * Ports from 20000 on are rarely in use.
 */
const range = { first: 20_000, last: 32_767 }

const blockSize = 50

export interface ReservedPorts {
  readonly ports: readonly number[]
  readonly release: () => void
}

/**
 * Ports of the loopback interface that nobody uses. A server takes seconds to open its port, and closes it when it is killed.
 * So a run holds the first port of a block open, and other runs leave that block alone.
 */
export async function reservePorts(count: number): Promise<ReservedPorts> {
  const [guards, ports]: [Server[], number[]] = [[], []]
  const release = (): void => {
    for (const guard of guards) guard.close()
  }
  for (let block = range.first; block + blockSize <= range.last && ports.length < count; block += blockSize) {
    const guard = await listen(block)
    if (guard === undefined) continue
    guards.push(guard.unref())
    for (let port = block + 1; port < block + blockSize && ports.length < count; port += 1)
      if (await isFree(port)) ports.push(port)
  }
  if (ports.length === count) return { ports, release }
  release()
  throw new Error(`Fewer than ${count} ports from ${range.first} to ${range.last} are free. Stop other servers.`)
}

function listen(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy())
    server.once("error", () => resolve(undefined))
    server.listen(port, "127.0.0.1", () => resolve(server))
  })
}

async function isFree(port: number): Promise<boolean> {
  const server = await listen(port)
  if (server !== undefined) await new Promise((resolve) => server.close(resolve))
  return server !== undefined
}
