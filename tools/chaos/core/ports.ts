import { connect } from "node:net"
import { reservePorts } from "../../wire/ports.ts"
import type { TemplateOptions } from "../options/placeholders.ts"
import { isExtraPort, listTemplates, namesInBraces } from "../options/placeholders.ts"

/* Finds free ports for the placeholders and the listeners of a run. */

/** A port that stays free between two instances. It is reserved until the run ends. */
export async function freePort(defer: (cleanUp: () => unknown) => void): Promise<number> {
  const { ports, release } = await reservePorts(1)
  defer(release)
  return ports[0] as number
}

/** The values of `{port2}`, `{port3}` and so on. Each instance keeps its own over restarts. */
export class ExtraPorts {
  readonly byInstance = new Map<number, Readonly<Record<string, number>>>()
  readonly #names: ReadonlySet<string>
  readonly #defer: (cleanUp: () => unknown) => void

  constructor(setup: TemplateOptions, defer: (cleanUp: () => unknown) => void) {
    this.#names = new Set(listTemplates(setup).flatMap(namesInBraces).filter(isExtraPort))
    this.#defer = defer
  }

  async reserve(instance: number): Promise<void> {
    if (this.byInstance.has(instance)) return
    const ports: Record<string, number> = {}
    for (const name of this.#names) ports[name] = await freePort(this.#defer)
    this.byInstance.set(instance, ports)
  }
}

/** A service may listen on either loopback address. */
export const isListening = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, "localhost", () => {
      socket.destroy()
      resolve(true)
    })
    socket.on("error", () => resolve(false))
  })

/**
 * The addresses of earlier runs. A client that a function has failed to close keeps connecting to them, and must not
 * reach a later run.
 */
const formerPorts: string[] = []
const formerPortsKept = 2000

/**
 * Opens a listener on addresses that no recent run has used. Each instance has its own listener, which tells who has
 * sent a request.
 */
export async function unusedListener<Listener extends { close(): Promise<void> }>(
  open: () => Promise<Listener>,
  addressesOf: (listener: Listener) => readonly string[],
): Promise<Listener> {
  const listener = await open()
  if (addressesOf(listener).some((one) => formerPorts.includes(one)))
    return listener.close().then(() => unusedListener(open, addressesOf))
  formerPorts.push(...addressesOf(listener))
  while (formerPorts.length > formerPortsKept) formerPorts.shift()
  return listener
}
