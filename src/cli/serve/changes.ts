import type { ClusterStatus, GroupStatus } from "../../serve/types.ts"
import { list } from "../../support/nearest.ts"
import { printable } from "../../support/printable.ts"

/** One line for each broker, controller, coordinator, partition and group, by its subject. */
export function statusLines({
  brokers,
  controllers,
  coordinators,
  partitions,
  groups,
}: ClusterStatus): ReadonlyMap<string, string> {
  const groupLine = ({ state, protocol, generation, members }: GroupStatus): string =>
    [
      `${state}, ${protocol === "classic" ? "generation" : "epoch"} ${generation}`,
      ...members.map((one) => `${one.clientId || one.memberId} has ${list(one.partitions, 8) || "nothing"}`),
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
export const statusText = (status: ClusterStatus): string =>
  [
    ...statusLines(status),
    ...status.faults.map((command) => ["fault", command]),
    ...status.triggers.map(({ command, state, reason }) => [command, reason ? `${state}: ${reason}` : state]),
  ]
    .map(([subject, says]) => printable(`  ${subject}: ${says}`))
    .join("\n")

const most = 20

/** What differs between two results of `statusLines`. */
export function changeLines(
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
): readonly string[] {
  const lines = [...new Set([...after.keys(), ...before.keys()])]
    .filter((subject) => before.get(subject) !== after.get(subject))
    .map((subject) => printable(`  ${subject}: ${after.get(subject) ?? "gone"}`))
  return lines.length > most
    ? [...lines.slice(0, most), `  and ${lines.length - most} more; type status to see all`]
    : lines
}
