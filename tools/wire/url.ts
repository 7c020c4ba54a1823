import { QuorateError } from "../../src/support/errors.ts"
import type { Address } from "./dial.ts"

const defaultPorts = { kafka: 9092, zookeeper: 2181 } as const

export interface ServerUrl {
  readonly system: keyof typeof defaultPorts
  readonly addresses: readonly Address[]
  /** The node of ZooKeeper below which a test works, such as /test. */
  readonly chroot?: string
}

export const formatAddress = ({ host, port }: Address): string => `${host.includes(":") ? `[${host}]` : host}:${port}`

/** Reads `HOST` or `HOST:PORT`, with an IPv6 address in brackets. */
export function splitAddress(text: string): { readonly host: string; readonly port?: number } | undefined {
  const [, name, ipv6, digits] = /^(?:([\w.-]+)|\[([\da-f:.]+)\])(?::(\d+))?$/i.exec(text.trim()) ?? []
  const host = name ?? ipv6
  return host === undefined || Number(digits) > 65535 ? undefined : { host, ...(digits && { port: Number(digits) }) }
}

/** Reads `kafka://host:port,host:port`, or `zookeeper://host:port/chroot`. */
export function parseUrl(url: string): ServerUrl {
  // The message must not repeat this URL.
  if (url.includes("@"))
    throw new QuorateError("USAGE", "a URL takes no user or password. Put them in a client.properties")
  const [, scheme = "", rest = ""] = /^(\w+):\/\/(.*?)\/?$/s.exec(url.trim()) ?? []
  const system = scheme.toLowerCase()
  if (system !== "kafka" && system !== "zookeeper")
    throw new QuorateError("USAGE", `expected kafka://HOST:PORT or zookeeper://HOST:PORT, found ${url}`)
  const pathAt = system === "zookeeper" ? rest.indexOf("/") : -1
  const addresses = (pathAt < 0 ? rest : rest.slice(0, pathAt)).split(",").map((text): Address => {
    const { host, port = defaultPorts[system] } = splitAddress(text) ?? {}
    if (host === undefined || port < 1)
      throw new QuorateError(
        "USAGE",
        `${url}: expected HOST:PORT with a port from 1 to 65535, found ${text || "nothing"}`,
      )
    return { host, port }
  })
  return { system, addresses, ...(pathAt >= 0 && { chroot: checkPath(url, rest.slice(pathAt)) }) }
}

function checkPath(url: string, path: string): string {
  const isBad = (name: string): boolean => ["", ".", ".."].includes(name) || /\p{Cc}/u.test(name)
  if (path.split("/").slice(1).some(isBad))
    throw new QuorateError("USAGE", `${url}: expected the path of a node, such as /test, found ${path}`)
  return path
}

/** Seconds that a command waits for a response, unless `--timeout` is given. */
export const defaultTimeoutSeconds = 10
