// Finds the ZooKeeper servers that a broker's `zookeeper.connect` omits. The broker cannot use them when the others
// fail.

import { joinTruncated } from "../../support/nearest.ts"
import type { ConfiguredProcess } from "../files/setting.ts"
import { createResolver, type PeerAddress, parseAddress, serverLines, zooKeeperOf } from "./addresses.ts"
import type { EnsembleLayout } from "./ensemble.ts"
import type { Interpretation } from "./interpretation.ts"
import { type HasSettings, numberIn, serverIds, settingOf } from "./values.ts"

const labelOf = ({ host }: PeerAddress): string => (/^[\d.]+$/.test(host) ? host : (host.split(".")[0] ?? host))

/** The id of the one server at an address. Undefined for a name that may lead to any, such as that of a Service. */
function serverAt(address: PeerAddress, own: readonly ConfiguredProcess[]): number | undefined {
  const lines = own.flatMap(serverLines)
  const listed = lines.filter(
    ({ value }) => address.host !== "localhost" && labelOf(parseAddress(value)) === labelOf(address),
  )
  // In a StatefulSet, the number at the end of the host name selects the pod. Without known ids, pod 0 is assumed to be
  // server 1.
  const ordinal = /-(\d+)$/.exec(labelOf(address))?.[1]
  const resolved = createResolver(own)(address).flatMap((one) =>
    one.count === 1
      ? serverIds(one)
      : [ordinal === undefined ? undefined : (one.ids?.[Number(ordinal)] ?? Number(ordinal) + 1)],
  )
  return [resolved, listed.map(numberIn)]
    .map((ids) => (new Set(ids).size === 1 ? ids[0] : undefined))
    .find((id) => id !== undefined)
}

/**
 * The seats that `zookeeper.connect` leaves out. A client goes round the given addresses only (ZooKeeper's
 * `StaticHostProvider`).
 */
export function findUnlistedVoters(
  broker: HasSettings,
  own: readonly ConfiguredProcess[],
  { servers }: EnsembleLayout,
  interpretation: Interpretation,
): readonly number[] | undefined {
  const known = zooKeeperOf(broker).addresses.map((address) => serverAt(address, own))
  const unknown = servers.filter(({ id }) => !known.includes(id))
  if (known.length === 0 || unknown.length === 0 || !known.every((id) => servers.some((one) => one.id === id)))
    return undefined
  interpretation.note(
    settingOf(broker, "zookeeper.connect"),
    `zookeeper.connect omits ZooKeeper server ${joinTruncated(unknown.map(({ id }) => String(id)))}. A broker connects only to the servers that it names`,
  )
  return unknown.flatMap(({ seat }) => seat ?? [])
}
