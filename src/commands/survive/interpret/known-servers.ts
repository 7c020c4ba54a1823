import { joinTruncated } from "../../../support/nearest.ts"
import type { Configured } from "../files/setting.ts"
import { type Address, addressIn, resolverFor, serverLines, zooKeeperOf } from "./addresses.ts"
import type { Ensemble } from "./ensemble.ts"
import type { Findings } from "./findings.ts"
import { type HasSettings, numberIn, serverIds, settingOf } from "./values.ts"

const labelOf = ({ host }: Address): string => (/^[\d.]+$/.test(host) ? host : (host.split(".")[0] ?? host))

/** The id of the one server at an address. Undefined for a name that may lead to any, such as that of a Service. */
function serverAt(address: Address, own: readonly Configured[]): number | undefined {
  const lines = own.flatMap(serverLines)
  const listed = lines.filter(
    ({ value }) => address.host !== "localhost" && labelOf(addressIn(value)) === labelOf(address),
  )
  const ordinal = /-(\d+)$/.exec(labelOf(address))?.[1]
  const resolved = resolverFor(own)(address).flatMap((one) =>
    one.count === 1
      ? serverIds(one)
      : [ordinal === undefined ? undefined : (one.ids?.[Number(ordinal)] ?? Number(ordinal) + 1)],
  )
  return [resolved, listed.map(numberIn)]
    .map((ids) => (new Set(ids).size === 1 ? ids[0] : undefined))
    .find((id) => id !== undefined)
}

/** The seats that `zookeeper.connect` leaves out. A client goes round the given addresses only (ZooKeeper's `StaticHostProvider`). */
export function unknownSeatsOf(
  broker: HasSettings,
  own: readonly Configured[],
  { servers }: Ensemble,
  findings: Findings,
): readonly number[] | undefined {
  const known = zooKeeperOf(broker).addresses.map((address) => serverAt(address, own))
  const unknown = servers.filter(({ id }) => !known.includes(id))
  if (known.length === 0 || unknown.length === 0 || !known.every((id) => servers.some((one) => one.id === id)))
    return undefined
  findings.note(
    settingOf(broker, "zookeeper.connect"),
    `zookeeper.connect omits ZooKeeper server ${joinTruncated(unknown.map(({ id }) => String(id)))}. A broker connects only to the servers that it names`,
  )
  return unknown.flatMap(({ seat }) => seat ?? [])
}
