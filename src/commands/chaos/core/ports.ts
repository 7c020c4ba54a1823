import { randomInt } from "node:crypto"
import { connect } from "node:net"
import { QuorateError } from "../../../support/errors.ts"
import { listen } from "../../../wire/listen.ts"

const reserved = new Set<number>()

/** A port that stays free between two instances. It is below those that the system hands out to other sockets. */
export async function freePort(defer: (cleanUp: () => unknown) => void): Promise<number> {
  for (let attempt = 0; attempt < 100; attempt += 1) {
    const port = randomInt(10_000, 32_000)
    if (reserved.has(port)) continue
    reserved.add(port)
    defer(() => reserved.delete(port))
    const probe = await listen(() => {}, { port }).catch(() => undefined)
    if (probe) return probe.close().then(() => port)
  }
  throw new QuorateError("USAGE", "found no free port between 10000 and 32000")
}

/** A service may listen on either loopback address. */
export const isListening = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, "localhost", () => resolve(socket.destroy().destroyed)).on("error", () =>
      resolve(false),
    )
  })

/** A client that a function has failed to close keeps dialling its ports. It must not reach a later run. */
const formerPorts: string[] = []
const formerPortsKept = 2000

/** Each instance has ports of its own, which tell whose a request is. */
export async function unusedListener<Listener extends { close(): Promise<void> }>(
  open: () => Promise<Listener>,
  addressesOf: (listener: Listener) => readonly string[],
): Promise<Listener> {
  const listener = await open()
  if (addressesOf(listener).some((one) => formerPorts.includes(one)))
    return listener.close().then(() => unusedListener(open, addressesOf))
  formerPorts.splice(0, formerPorts.push(...addressesOf(listener)) - formerPortsKept)
  return listener
}
