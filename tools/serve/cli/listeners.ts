import { type parse, parseOneOf } from "../../../src/cli/input/arguments.ts"
import { groupBy } from "../../../src/support/collections.ts"
import { splitAddress } from "../../wire/url.ts"
import type { ClusterOptions, ListenerOptions, ServedCluster } from "../index.ts"
import { securityProtocols } from "../options.ts"
import { refuse } from "../usage.ts"
import { readPemFile } from "./pem-file.ts"

/** The options that say how clients reach a cluster. */
export const listenerFlags = {
  host: { type: "string" },
  advertise: { type: "string", multiple: true },
  listener: { type: "string", multiple: true },
  protocol: { type: "string" },
  tls: { type: "boolean" },
  "tls-cert": { type: "string" },
  "tls-key": { type: "string" },
  user: { type: "string", multiple: true },
} as const

type Values = ReturnType<typeof parse<typeof listenerFlags>>["values"]

export function parseListenerOptions(values: Values): ClusterOptions {
  const advertised = new Map(parseNamedAddresses(values.advertise))
  const listeners = new Map<string, ListenerOptions>()
  for (const [name, text] of parseNamedAddresses(values.listener)) {
    // Unlike in Kafka, an empty host means loopback.
    const address = splitAddress(text.replace(/^:/, "127.0.0.1:"))
    if (name === "main" || address?.port === undefined)
      refuse(`--listener: expected NAME://HOST:PORT, such as docker://172.17.0.1:29092, found ${text}`)
    if (listeners.has(name)) refuse(`--listener: expected each name once, found ${name} twice`)
    listeners.set(name, { ...address, advertise: advertised.get(name) })
  }
  for (const name of advertised.keys())
    if (name !== "main" && !listeners.has(name))
      refuse(`--advertise: there is no listener ${name}. Add it with --listener, or leave out ${name}://`)
  return {
    host: values.host,
    advertise: advertised.get("main"),
    listeners: Object.fromEntries(listeners),
    protocol: parseOneOf("protocol", values.protocol, securityProtocols),
    tls: readTlsOptions(values),
    users: values.user && parseUsers(values.user),
  }
}

/** Reads lists like Kafka's `listeners`. An address without a name is that of the main listener. */
function parseNamedAddresses(lists: readonly string[] = []): readonly (readonly [name: string, address: string])[] {
  return lists.flatMap((list) =>
    list.split(",").map((text, index) => {
      const [, name, address = text] = /^\s*([\w-]+):\/\/(.*)$/.exec(text) ?? []
      if (name === undefined && index > 0)
        refuse(`expected only broker 1's address, found ${list}. The other brokers use the next ports`)
      return [name ?? "main", address] as const
    }),
  )
}

function readTlsOptions({ tls, "tls-cert": cert, "tls-key": key }: Values): ClusterOptions["tls"] {
  if (cert !== undefined) return { cert: readPemFile(cert), key: readPemFile(key ?? cert) }
  return key === undefined ? tls : refuse("--tls-key: expected --tls-cert too")
}

function parseUsers(texts: readonly string[]): ClusterOptions["users"] {
  const byName = groupBy(texts.map(parseUser), ([name]) => name)
  return Object.fromEntries([...byName].map(([name, same]) => [name, same.map(([, password]) => password)]))
}

function parseUser(text: string): readonly [name: string, password: string] {
  // The message must not repeat what may be a password.
  const [, name = "", password = ""] = /^([^:]+):(.+)$/s.exec(text) ?? refuse("--user: expected NAME:PASSWORD")
  return [name, password]
}

/** One line for each listener about which the cluster's URL does not say everything. */
export const formatListeners = ({ listeners }: ServedCluster): readonly string[] =>
  Object.entries(listeners).flatMap(([name, { bootstrapServers, protocol, bound }]) => {
    const mapping = bound.join() === bootstrapServers ? "" : `, listening on ${bound.join()}`
    if (name === "main" && protocol === "PLAINTEXT" && mapping === "") return []
    return `Listener ${name}: bootstrap.servers=${bootstrapServers} security.protocol=${protocol}${mapping}`
  })
