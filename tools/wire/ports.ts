import { randomInt } from "node:crypto"
import { createServer, type Server } from "node:net"
import { QuorateError } from "../../src/support/errors.ts"

/**
 * The system gives ports from 32768 on to outgoing connections, so a server that restarts might find its port taken.
 * Ports from 20000 on are rarely in use.
 */
const range = { first: 20_000, last: 32_767 }

const pairCount = (range.last - range.first + 1) / 2

export interface ReservedPorts {
  readonly ports: readonly number[]
  readonly release: () => void
}

/**
 * Reserves free ports of the loopback interface. A server takes seconds to open its port, and closes it when it is killed.
 * So ports come in pairs: the odd one is handed out, and the even one stays open as a lock that other processes see too.
 */
export async function reservePorts(count: number): Promise<ReservedPorts> {
  const locks: Server[] = []
  const ports: number[] = []
  const release = (): void => {
    for (const lock of locks) lock.close()
  }
  // The start is random, so that a client left over from one run is unlikely to reach the next.
  const firstPair = randomInt(pairCount)
  for (let tried = 0; tried < pairCount && ports.length < count; tried += 1) {
    const lockPort = range.first + 2 * ((firstPair + tried) % pairCount)
    const lock = await tryListen(lockPort)
    if (lock === undefined) continue
    locks.push(lock.unref())
    if (await isFree(lockPort + 1)) ports.push(lockPort + 1)
  }
  if (ports.length === count) return { ports, release }
  release()
  throw new QuorateError("USAGE", `Too few ports from ${range.first} to ${range.last} are free. Stop other servers.`)
}

function tryListen(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy())
    server.once("error", () => resolve(undefined))
    server.listen(port, "127.0.0.1", () => resolve(server))
  })
}

async function isFree(port: number): Promise<boolean> {
  const server = await tryListen(port)
  if (server !== undefined) await new Promise((resolve) => server.close(resolve))
  return server !== undefined
}
