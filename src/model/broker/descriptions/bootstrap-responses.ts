/**
 * Text for counterexamples in which a broker gives new clients wrong metadata. `where` has the details of the
 * violation, and its field `answers` is the metadata that the broker returns.
 */
import type { Happening, Step, Where } from "../../../engine/index.ts"
import { formatBrokerIds } from "../../timeline-parts.ts"
import type { DataPlane } from "../state.ts"
import { formatLeader } from "./messages.ts"

/** What a broker tells clients after each update of its metadata, if the property is about that. */
export function describeMetadataUpdate(
  { metadata }: DataPlane,
  { action, choice }: Step,
  where: Where,
): readonly Happening[] {
  const known = metadata[Number(where.broker)]
  const isUpdate = ["HandleUpdateMetadata", "ReadMetadata", "LoadSnapshot"].includes(action)
  if (!("answers" in where) || !known || !isUpdate || (choice as Where).broker !== where.broker) return []
  const partitions = Object.entries(known.partitions).map(
    ([name, one]) => `${name} with ${formatLeader(one.leader, one.leaderEpoch)}`,
  )
  return [
    {
      who: `broker ${where.broker}`,
      does: `gets metadata (${[formatBrokerIds(known.brokers), ...partitions].join("; ")})`,
    },
  ]
}

/** What a broker tells new clients. A leader is given as `leader@epoch`. */
export interface BootstrapResponse {
  readonly brokers: readonly number[]
  readonly leaders: Readonly<Record<string, string>>
}

/** The first difference between two responses. */
export function describeWrongResponse(given: BootstrapResponse, expected: BootstrapResponse): string {
  const partitions = Object.keys({ ...given.leaders, ...expected.leaders })
  const partition = partitions.find((one) => given.leaders[one] !== expected.leaders[one])
  if (partition === undefined)
    return `the brokers are ${given.brokers.join() || "none"}, but they are ${expected.brokers}`
  const [said, truth] = [given, expected].map(({ leaders }) => {
    const [leader, epoch] = leaders[partition]?.split("@") ?? []
    return leader === undefined
      ? "does not exist"
      : `has ${leader === "null" ? "no leader" : `leader ${leader}`} in epoch ${epoch}`
  })
  return `${partition} ${said}, but it ${truth}`
}
