import { createServer } from "node:net"

/**
 * The system gives ports from 32768 on to outgoing connections, so a server that restarts might find its port taken.
 * Ports from 20000 on are rarely in use.
 */
const range = { first: 20_000, last: 32_767 }

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer()
    server.once("error", () => resolve(false))
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)))
  })
}

/** A server takes seconds to open its port. So each process begins elsewhere, and two runs at once do not choose the same ports. */
const first = range.first + (process.pid % 250) * 50

/** Ports of the loopback interface that nobody uses now. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const free: number[] = []
  for (let port = first; port <= range.last && free.length < count; port += 1) if (await isFree(port)) free.push(port)
  if (free.length < count)
    throw new Error(
      `Only ${free.length} ports from ${first} to ${range.last} are free, and ${count} are needed. End other servers.`,
    )
  return free
}
