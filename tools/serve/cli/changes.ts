import { joinTruncated } from "../../../src/support/nearest.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import type { ClusterStatus, EnsembleStatus, GroupStatus } from "../index.ts"

/** One line for each part of a cluster or an ensemble, by its subject. */
export const statusLines = (status: ClusterStatus | EnsembleStatus): ReadonlyMap<string, string> =>
  "brokers" in status ? clusterLines(status) : ensembleLines(status)

const ensembleLines = ({ servers, sessions }: EnsembleStatus): ReadonlyMap<string, string> =>
  new Map<string, string>([
    ...Object.entries(servers).map(([id, role]) => [`server ${id}`, role] as const),
    ...Object.entries(sessions).map(([id, { server, ephemerals }]) => {
      const place = server === null ? "disconnected" : `on server ${server}`
      return [
        `session ${id}`,
        ephemerals.length > 0 ? `${place}, owns ${joinTruncated(ephemerals, 4)}` : place,
      ] as const
    }),
  ])

function clusterLines({
  brokers,
  controllers,
  coordinators,
  partitions,
  groups,
}: ClusterStatus): ReadonlyMap<string, string> {
  const groupLine = ({ state, protocol, generation, members }: GroupStatus): string =>
    [
      `${state}, ${protocol === "classic" ? "generation" : "epoch"} ${generation}`,
      ...members.map((one) => `${one.clientId || one.memberId} has ${joinTruncated(one.partitions, 8) || "nothing"}`),
    ].join("; ")
  return new Map([
    ...Object.entries(brokers).map(([id, status]) => [`broker ${id}`, status] as const),
    ...Object.entries(controllers).map(([id, status]) => [`controller ${id}`, status] as const),
    ...Object.entries(coordinators).map(
      ([of, broker]) =>
        [
          `${of === "groups" ? "group" : "transaction"} coordinator`,
          broker === null ? "none" : `broker ${broker}`,
        ] as const,
    ),
    ...Object.entries(partitions).map(
      ([name, { leader, isr }]) => [name, `leader ${leader ?? "none"}, ISR ${isr.join() || "empty"}`] as const,
    ),
    ...Object.entries(groups).map(([id, group]) => [`group ${id}`, groupLine(group)] as const),
  ])
}

/** The whole status, with the active faults and the triggers. */
export const formatStatus = (status: ClusterStatus | EnsembleStatus): string =>
  [
    ...statusLines(status),
    ...status.faults.map((command) => ["fault", command]),
    ...status.triggers.map(({ command, state, reason }) => [command, reason ? `${state}: ${reason}` : state]),
  ]
    .map(([subject, description]) => escapeControlCharacters(`  ${subject}: ${description}`))
    .join("\n")

const changeLinesMax = 20

/** What differs between two results of `statusLines`. */
export function formatChanges(
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
): readonly string[] {
  const lines = [...new Set([...after.keys(), ...before.keys()])]
    .filter((subject) => before.get(subject) !== after.get(subject))
    .map((subject) => escapeControlCharacters(`  ${subject}: ${after.get(subject) ?? "gone"}`))
  return lines.length > changeLinesMax
    ? [...lines.slice(0, changeLinesMax), `  and ${lines.length - changeLinesMax} more; type status to see all`]
    : lines
}
