import { type ComposeLayer, entriesOf, layersAt, valueAt, valuesAt } from "./layers.ts"

/** The names and addresses at which other containers reach each service (compose-spec, `05-services.md`). */
export function createHostLookup(
  services: ReadonlyMap<string, readonly ComposeLayer[]>,
): (name: string) => readonly string[] {
  const hosts = new Map([...services].map(([name, service]) => [name, new Set([name, ...ownHosts(service)])]))
  for (const service of services.values())
    for (const { value } of valuesAt(service, "links")) {
      const [name = "", alias = name] = value.split(":")
      hosts.get(name)?.add(alias)
    }
  return (name) => {
    // With `network_mode: service:NAME`, a service is also reached under the names of that other service.
    const shared = /^service:(.*)$/.exec(modeOf(services.get(name) ?? []) ?? "")?.[1]
    return [...new Set([...(hosts.get(name) ?? []), ...(hosts.get(shared ?? name) ?? [])])]
  }
}

/** The network mode of a service. Format 1 calls it `net`. */
export const modeOf = (service: readonly ComposeLayer[]): string | undefined =>
  (valueAt(service, "network_mode") ?? valueAt(service, "net"))?.value

function ownHosts(service: readonly ComposeLayer[]): readonly string[] {
  const networks = [...entriesOf(layersAt(service, "networks")).values()]
  const values = [
    valueAt(service, "container_name"),
    valueAt(service, "hostname"),
    ...networks.flatMap((network) => [
      ...valuesAt(network, "aliases"),
      valueAt(network, "ipv4_address"),
      valueAt(network, "ipv6_address"),
    ]),
  ]
  return [
    ...values.flatMap((found) => found?.value || []),
    ...(modeOf(service) === "host" ? ["localhost", "127.0.0.1"] : []),
  ]
}
