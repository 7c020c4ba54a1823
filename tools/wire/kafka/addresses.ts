import { QuorateError } from "../../../src/support/errors.ts"
import type { Address } from "../dial.ts"
import { formatAddress } from "../url.ts"
import type { BootstrapResult } from "./bootstrap.ts"

type Advertised = Address & { readonly nodeId: number }

const loopback = ["localhost", "127.0.0.1", "::1"]

function isSame(a: Address, b: Address): boolean {
  const hosts = [a.host.toLowerCase(), b.host.toLowerCase()]
  return a.port === b.port && (hosts[0] === hosts[1] || hosts.every((host) => loopback.includes(host)))
}

/**
 * Finds each broker among the addresses that the user gave. Brokers in containers advertise names that only their own
 * network knows, so a single broker is at the given address, and one of several is at the given address with its port.
 * With `allowAdvertised`, a broker that is not among the given addresses keeps its advertised one instead. `missing`
 * lists the brokers for which no address was found.
 */
export function resolveAddresses(
  brokers: readonly Advertised[],
  given: readonly Address[],
  allowAdvertised: boolean,
): { readonly addresses: ReadonlyMap<number, Address>; readonly missing: readonly Address[] } {
  const likely = ({ port }: Address): Address | undefined => {
    if (brokers.length === 1) return given[0]
    const ours = given.filter((one) => one.port === port)
    const theirs = brokers.filter((one) => one.port === port)
    return ours.length === 1 && theirs.length === 1 ? ours[0] : undefined
  }
  const addresses = new Map<number, Address>()
  const missing: Address[] = []
  for (const broker of brokers.toSorted((a, b) => a.nodeId - b.nodeId)) {
    const advertised = { host: broker.host, port: broker.port }
    const address = given.find((one) => isSame(one, broker)) ?? (allowAdvertised ? advertised : likely(broker))
    if (address === undefined) missing.push(advertised)
    else addresses.set(broker.nodeId, address)
  }
  return { addresses, missing }
}

/** All addresses of a URL must lead to one cluster. */
export function requireOneCluster(bootstraps: readonly BootstrapResult[]): void {
  const stranger = bootstraps.find(({ metadata }) => metadata.clusterId !== bootstraps[0]?.metadata.clusterId)
  if (stranger !== undefined)
    throw new QuorateError(
      "USAGE",
      `${formatAddress(stranger.address)} belongs to a different cluster than the first address`,
    )
}
