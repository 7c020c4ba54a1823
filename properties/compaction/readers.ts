import { always, type Property, type Where } from "../../src/engine/property.ts"
import type { CompactionConfig } from "../../src/model/compaction/config.ts"
import type { CompactedPartition as State } from "../../src/model/compaction/state.ts"
import {
  buildKeyTable,
  type CompactionReader,
  findStuckConsumer,
  findWrongKeys,
  listRecordsByOutcome,
  newReadersFor,
  runningReaders,
  stableEnd,
  type WrongKey,
} from "./facts.ts"
import {
  committedTombstone,
  committedValue,
  replicatedRecord,
  stableOffset,
  transactionalRecord,
} from "./situations.ts"

const locateWrongKey = (wrong: WrongKey | undefined): Where | null =>
  wrong
    ? {
        reader: wrong.reader.reader,
        key: wrong.latest.key,
        offset: wrong.latest.offset,
        found: `${wrong.found ?? "nothing"}`,
        expected: `${wrong.latest.value}`,
      }
    : null

/** What read_committed consumers of a compacted topic rely on. */
export function readerProperties(config: CompactionConfig): readonly Property<State>[] {
  const newReaders = newReadersFor(config)
  const readers = (state: State): readonly CompactionReader[] => [...newReaders(state), ...runningReaders(state)]
  const findAllWrongKeys = (state: State): readonly WrongKey[] =>
    readers(state).flatMap((one) => findWrongKeys(state, one))
  return [
    always<State>({
      name: "aborted-values-stay-hidden",
      exercisedBy: transactionalRecord,
      says: "A read_committed consumer receives no record of an aborted or open transaction",
      cites: ["compaction.markers", "compaction.full-offset-map"],
      broken: (state) => readers(state).flatMap((one) => findExposedRecords(state, one))[0] ?? null,
    }),
    always<State>({
      name: "latest-values-survive",
      exercisedBy: committedValue,
      says: "A consumer ends up with the latest acknowledged value of each key, unless retention has deleted it",
      cites: ["compaction.latest-value", "compaction.cleanable-range"],
      broken: (state) => locateWrongKey(findAllWrongKeys(state).find(({ latest }) => latest.value !== null)),
    }),
    always<State>({
      name: "deleted-keys-stay-deleted",
      exercisedBy: committedTombstone,
      says: "A consumer ends up without a deleted key, if it reaches the tombstone within delete.retention.ms",
      cites: ["compaction.tombstones", "compaction.independent-replicas"],
      broken: (state) =>
        locateWrongKey(
          findAllWrongKeys(state).find(
            ({ reader, latest }) => latest.value === null && !reader.wasLateFor(latest.offset),
          ),
        ),
    }),
    always<State>({
      name: "readers-reach-the-end",
      exercisedBy: stableOffset,
      says: "On each in-sync replica, a read_committed consumer gets past all finished transactions and all gaps",
      cites: ["compaction.markers", "compaction.last-batch", "compaction.next-offset"],
      broken(state) {
        const end = stableEnd(state)
        const stuck = [...newReaders(state), ...findStuckConsumer(config, state)].find(({ position }) => position < end)
        return stuck ? { reader: stuck.reader, offset: stuck.position, end } : null
      },
    }),
    always<State>({
      name: "replicas-agree-on-keys",
      exercisedBy: replicatedRecord,
      says: "A read_committed consumer ends up with the same keys and values on each in-sync replica",
      cites: ["compaction.independent-replicas", "compaction.epoch-starts"],
      broken(state) {
        const all = newReaders(state)
        return all.flatMap((one) => all.flatMap((other) => compareReaders(state, one, other)))[0] ?? null
      },
    }),
  ]
}

const findExposedRecords = (state: State, { reader, received }: CompactionReader): readonly Where[] =>
  (["aborted", "open"] as const).flatMap((outcome) =>
    listRecordsByOutcome(state, outcome)
      .filter(({ offset, key, value }) =>
        received.some((one) => one.offset === offset && one.key === key && one.value === value),
      )
      .map(({ key, offset }) => ({ reader, key, offset, outcome })),
  )

/** Replicas apply retention at different times, so only later records count. */
function compareReaders({ history }: State, one: CompactionReader, other: CompactionReader): readonly Where[] {
  if (one === other || one.position !== other.position) return []
  const table = buildKeyTable(other.received)
  return [...buildKeyTable(one.received).values()]
    .filter(
      ({ offset, key, value }) => offset >= history.deletedBelow && value !== null && table.get(key)?.value !== value,
    )
    .map(({ key, value }) => ({
      reader: one.reader,
      other: other.reader,
      key,
      found: `${value}`,
      expected: `${table.get(key)?.value ?? "nothing"}`,
    }))
}
