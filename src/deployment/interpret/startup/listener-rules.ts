// What Kafka demands of the listeners of one server, from `KafkaConfig.validateValues` of 3.1 to 4.4. Each rule returns
// the setting that it rejects, or a falsy value. `expected` is put into the sentence "expected … for NAME", so some of
// these texts end in a comma.

import type { StartupRule, StartupSettings } from "./startup-settings.ts"

export interface Listener {
  readonly name: string
  readonly host: string
  readonly port: string
}

const parseListeners = (items: readonly string[]): readonly Listener[] =>
  items.map((item) => {
    const [, name = "", host = "", port = ""] = /^(.*):\/\/(.*):(-?\d+)$/.exec(item) ?? []
    return { name: name.toUpperCase(), host, port }
  })

export const listenersOf = (server: StartupSettings): readonly Listener[] => parseListeners(server.list("listeners"))

export const advertisedOf = (server: StartupSettings): readonly Listener[] =>
  parseListeners(server.list(server.stated("advertised.listeners") ? "advertised.listeners" : "listeners"))

export const interBrokerNameOf = (server: StartupSettings): string =>
  `${server.stated("inter.broker.listener.name") ?? server.text("security.inter.broker.protocol")}`.toUpperCase()

const namesOf = (listeners: readonly Listener[]): readonly string[] => listeners.map(({ name }) => name)

/** Kafka compares these names as they are written with the listeners' names in upper case. */
export const controllerNamesOf = (server: StartupSettings): readonly string[] =>
  server.isKraft ? server.list("controller.listener.names") : []

const brokerListenersOf = (server: StartupSettings): readonly Listener[] => {
  const ofControllers = controllerNamesOf(server)
  return advertisedOf(server).filter(({ name }) => !ofControllers.includes(name))
}

const protocolMap = "listener.security.protocol.map"

/** Without a map, a controller listener is PLAINTEXT, as long as no other listener is secured. */
export function protocolOf(server: StartupSettings, name: string): string | undefined {
  const entries = (server.text(protocolMap) ?? "").toUpperCase().split(",")
  const mapped = entries
    .map((entry) => entry.split(":").map((part) => part.trim()))
    .findLast(([key]) => key === name)?.[1]
  if (mapped !== undefined || server.stated(protocolMap) !== undefined) return mapped
  const ofControllers = controllerNamesOf(server)
  const isSecured = [...ofControllers, ...namesOf(listenersOf(server))].some((one) =>
    /^(SSL|SASL_(SSL|PLAINTEXT))$/.test(one),
  )
  return !isSecured && ofControllers.includes(name) ? "PLAINTEXT" : undefined
}

const hasRepeats = (items: readonly string[]): boolean => new Set(items).size < items.length

/** Builds the rule that each of some listener names has a security protocol. */
const mapsEach =
  (namesIn: (server: StartupSettings) => readonly string[]): StartupRule =>
  (server) => {
    const unmapped = namesIn(server).find((name) => protocolOf(server, name.toUpperCase()) === undefined)
    return unmapped !== undefined && { name: protocolMap, expected: `an entry such as ${unmapped}:PLAINTEXT` }
  }

const ofAllServers: readonly StartupRule[] = [
  (server) => {
    const listeners = listenersOf(server)
    // An IPv4 and an IPv6 address may share a port.
    const ports = listeners.flatMap(({ host, port }) => (host.startsWith("[") || port === "0" ? [] : port))
    return [namesOf(listeners), ports].some(hasRepeats) && { name: "listeners", expected: "different names and ports" }
  },
  (server) =>
    server.stated("advertised.listeners") !== undefined &&
    hasRepeats(namesOf(advertisedOf(server))) && { name: "advertised.listeners", expected: "different names" },
  (server) => {
    // Of two entries with exactly the same name, the later one wins.
    const entries = new Map(
      server
        .text(protocolMap)
        ?.split(",")
        .map((entry) => [entry.split(":")[0]?.trim() ?? "", entry]),
    )
    const isValid = [...entries.values()].every((entry) => /:\s*(SASL_)?(PLAINTEXT|SSL)\s*$/i.test(entry))
    const isRepeated = !server.isBefore("4.1") && hasRepeats([...entries.keys()].map((name) => name.toUpperCase()))
    return (!isValid || isRepeated) && { name: protocolMap, expected: "a list of NAME:PROTOCOL, with each name once," }
  },
  mapsEach((server) => namesOf(listenersOf(server))),
  mapsEach((server) => namesOf(advertisedOf(server))),
  (server) =>
    server.stated("inter.broker.listener.name") !== undefined &&
    server.stated("security.inter.broker.protocol") !== undefined && {
      name: "security.inter.broker.protocol",
      expected: "no value beside inter.broker.listener.name",
    },
  mapsEach((server) => [server.stated("inter.broker.listener.name") ?? []].flat()),
  (server) => {
    const name = interBrokerNameOf(server)
    const protocol = server.stated("inter.broker.listener.name") === undefined ? name : protocolOf(server, name)
    if (!protocol?.startsWith("SASL_")) return undefined
    const own = `listener.name.${name.toLowerCase()}.sasl.enabled.mechanisms`
    const key = server.stated(own) === undefined ? "sasl.enabled.mechanisms" : own
    const mechanism = `${server.text("sasl.mechanism.inter.broker.protocol")}`
    const expected = `${mechanism}, which is sasl.mechanism.inter.broker.protocol,`
    return !server.list(key).includes(mechanism) && { name: key, expected }
  },
]

const routable = { name: "advertised.listeners", expected: "a host other than 0.0.0.0" }
const isWildcard = ({ host }: Listener): boolean => host === "0.0.0.0"

const ofBrokers: readonly StartupRule[] = [
  (server) => !server.isBefore("1.0") && brokerListenersOf(server).some(isWildcard) && routable,
  (server) => {
    const stray = namesOf(brokerListenersOf(server)).find((name) => !namesOf(listenersOf(server)).includes(name))
    return stray !== undefined && { name: "listeners", expected: `the advertised listener ${stray}` }
  },
  (server) => {
    const names = namesOf(brokerListenersOf(server))
    if (names.length === 0) return { name: "advertised.listeners", expected: "a listener other than the controller's" }
    const expected = `the name of an advertised listener of the broker, such as ${names[0]},`
    return !names.includes(interBrokerNameOf(server)) && { name: "inter.broker.listener.name", expected }
  },
]

/** The first release in which a controller may advertise its listener (KAFKA-16842). */
const advertisingSince = "3.9"

const ofKraft: readonly StartupRule[] = [
  (server) =>
    controllerNamesOf(server).length === 0 && {
      name: "controller.listener.names",
      expected: "a name such as CONTROLLER",
    },
  (server) => {
    const missing = controllerNamesOf(server).find((name) => !namesOf(listenersOf(server)).includes(name))
    return (
      server.isController &&
      missing !== undefined && { name: "listeners", expected: `the controller listener ${missing}` }
    )
  },
  (server) =>
    !server.isController &&
    namesOf(listenersOf(server)).some((name) => controllerNamesOf(server).includes(name)) && {
      name: "listeners",
      expected: "no controller listener without the controller role",
    },
  mapsEach((server) => (server.isController ? [] : controllerNamesOf(server))),
  (server) =>
    !server.isBroker &&
    listenersOf(server).length !== controllerNamesOf(server).length && {
      name: "listeners",
      expected: "only controller listeners without the broker role",
    },
  (server) => {
    const name = server.isBroker || server.isBefore("4.0") ? undefined : server.stated("inter.broker.listener.name")
    return (
      name !== undefined &&
      controllerNamesOf(server).includes(name.toUpperCase()) && {
        name: "inter.broker.listener.name",
        expected: "a listener other than the controller's",
      }
    )
  },
  (server) => {
    const isStated = server.stated("advertised.listeners") !== undefined
    if (server.isBefore(advertisingSince)) {
      const isAdvertised =
        isStated && (!server.isBroker || brokerListenersOf(server).length < advertisedOf(server).length)
      const what = server.isBroker ? "no controller listener" : "no value without the broker role"
      return isAdvertised && { name: "advertised.listeners", expected: `${what} before Kafka ${advertisingSince}` }
    }
    // Only 3.9.0 also refuses a controller listener that is bound to 0.0.0.0, and not advertised (KAFKA-18281).
    const bound = server.isBefore("3.9.1") ? listenersOf(server) : []
    const all = [...(isStated ? advertisedOf(server) : []), ...bound]
    const ofControllers = controllerNamesOf(server).flatMap((name) => all.find((one) => one.name === name) ?? [])
    return [...ofControllers, ...brokerListenersOf(server)].some(isWildcard) && routable
  },
]

/** Releases before 3.1 compare the controller's listeners in other ways. */
export const listListenerRules = (server: StartupSettings): readonly StartupRule[] => [
  ...(server.isKraft && !server.isBefore("3.1") ? ofKraft : []),
  ...ofAllServers,
  ...(server.isBroker ? ofBrokers : []),
]
