import { randomInt } from "node:crypto"
import { connect } from "node:net"
import { QuorateError } from "../../../support/errors.ts"
import { listen } from "../../../wire/listen.ts"
import type { Stage } from "./stage.ts"

const reserved = new Set<number>()

/** A port that stays free between two instances. It is below those that the system hands out to other sockets. */
export async function freePort(defer: Stage["defer"]): Promise<number> {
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
