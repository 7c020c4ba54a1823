import type { ContainerNetwork } from "../setting.ts"
import { modeOf } from "./hosts.ts"
import { type ComposeLayer, entriesOf, itemsOf, layersAt, valueAt, valueIn, valuesAt } from "./layers.ts"

/** How a service with some host names is connected (compose-spec, `05-services.md`). */
export function readNetwork(
  name: string,
  hosts: readonly string[],
  services: ReadonlyMap<string, readonly ComposeLayer[]>,
): ContainerNetwork {
  const owner = /^(?:service|container):(.*)$/.exec(modeOf(services.get(name) ?? []) ?? "")?.[1] ?? name
  const service = services.get(owner) ?? []
  const mode = modeOf(service)
  const listed = [
    ...entriesOf(layersAt(service, "networks")).keys(),
    ...valuesAt(service, "networks").map(({ value }) => value),
  ]
  const joined = listed.length > 0 ? listed : [mode ?? "default"]
  const domains = [...joined, valueAt(service, "domainname")?.value ?? []].flat().map((one) => one.toLowerCase())
  const names = hosts.map((one) => one.toLowerCase())
  // Docker also resolves NAME.NETWORK and PROJECT-NAME-1, and in a swarm tasks.NAME and STACK_NAME.
  const isNameFor = (host: string, own: string): boolean =>
    [own, `[${own}]`, `tasks.${own}`].includes(host) ||
    [`-${own}-1`, `_${own}_1`, `_${own}`].some((end) => host.endsWith(end)) ||
    (host.startsWith(`${own}.`) && domains.some((domain) => host.endsWith(domain)))
  return {
    stack: mode === "host" ? mode : `service ${owner}`,
    isAt: (host) => names.some((own) => isNameFor(host, own)),
    joined,
    extraHosts: new Map(extraHostsOf(service)),
    published: new Map(itemsOf(layersAt(service, "ports")).map(parsePort)),
  }
}

type Pair = readonly [string, string]

function extraHostsOf(service: readonly ComposeLayer[]): readonly Pair[] {
  const mapped = [...entriesOf(layersAt(service, "extra_hosts"))].map(
    ([host, layers]) => `${host}=${valueAt(layers)?.value}`,
  )
  return [...mapped, ...valuesAt(service, "extra_hosts").map(({ value }) => value)].map((text) => {
    const [host = "", ...address] = text.toLowerCase().split(/[:=]/)
    return [host.trim(), address.join(":").trim()]
  })
}

/**
 * Returns the port of the machine and that of the container. The short syntax is `[[IP:]MACHINE:]CONTAINER`, so it is
 * read from its end.
 */
function parsePort(port: ComposeLayer): Pair {
  const short = valueIn(port)?.value.replace("/tcp", "").split(":")
  const [inner = "", outer = ""] =
    short?.toReversed() ?? ["target", "published"].map((key) => valueAt([port], key)?.value)
  return [outer, inner]
}
