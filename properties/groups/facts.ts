import { type Always, always, type Where } from "../../src/engine/property.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import { partitionsIn } from "../../src/model/groups/coordinator/group.ts"
import { recordName } from "../../src/model/groups/history.ts"
import { type GroupIncident, type GroupModelState, type GroupSetup, latestGroup } from "../../src/model/groups/state.ts"

/** The first partition that two of these consumers both have, or null. */
export function findSharedPartition(
  all: readonly (readonly [name: string, partitions: readonly PartitionName[]])[],
): Where | null {
  for (const [at, [consumer, partitions]] of all.entries())
    for (const [other, theirs] of all.slice(at + 1)) {
      const partition = partitions.find((one) => theirs.includes(one))
      if (partition !== undefined) return { partition, consumer, other }
    }
  return null
}

export const findOverlap = ({ consumers }: GroupModelState, names: readonly string[]): Where | null =>
  findSharedPartition(names.map((name) => [name, consumers[name]?.owned ?? []]))

export const isMember = (setup: GroupSetup, state: GroupModelState, name: string): boolean =>
  latestGroup(setup, state)?.group?.members.some(({ memberId }) => memberId === state.consumers[name]?.memberId) ??
  false

/** A record after the group's first position that nobody has processed or is processing, and that every reader has passed. */
export function findSkippedRecord({ names }: GroupSetup, { consumers, history }: GroupModelState): Where | null {
  for (const partition of partitionsIn(history.firstPositions)) {
    const positions = names.flatMap((name) => consumers[name]?.positions[partition] ?? [])
    const passed = positions.length === 0 ? 0 : Math.min(...positions)
    for (let offset = history.firstPositions[partition] ?? 0; offset < passed; offset += 1) {
      const record = recordName({ partition, offset })
      const isBeingProcessed = (name: string) =>
        consumers[name]?.tasks.some((task) => "offset" in task && recordName(task) === record)
      if (!history.processed.includes(record) && !names.some(isBeingProcessed)) return { partition, record }
    }
  }
  return null
}

/** A property that an incident never happens. The model does not note one that has a cause (model/groups/causes.ts). */
export const forbid = (
  incident: GroupIncident,
  about: Pick<Always<GroupModelState>, "name" | "exercisedBy" | "says" | "cites">,
): Always<GroupModelState> =>
  always({
    ...about,
    broken: ({ history }) => history.incidents[incident] ?? null,
  })
