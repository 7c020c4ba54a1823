import { type GroupEntry, type OffsetsLogContent, replayInto } from "./records.ts"

/**
 * The live records of a committed prefix of `__consumer_offsets`. They can replace that prefix: a coordinator loads the
 * same groups from them, and the leader finds the same epoch and the same open transaction for each producer. Only what
 * transactions write has a `kind`. The entry of a group already has its pending offsets, so the write of an open
 * transaction is kept without them.
 */
export function compactOffsetsLog<C>(prefix: Iterable<OffsetsLogContent<C>>): OffsetsLogContent<C>[] {
  const groups = new Map<string, GroupEntry<C>>()
  const markers = new Map<number, OffsetsLogContent<C>>()
  const openWrites = new Map<number, OffsetsLogContent<C>>()
  for (const content of prefix) {
    replayInto(groups, content)
    if (!("kind" in content)) continue
    if (content.kind === "marker") {
      markers.set(content.producerId, content)
      openWrites.delete(content.producerId)
    } else openWrites.set(content.producerId, { ...content, commit: { ...content.commit, offsets: {} } })
  }
  return [...markers.values(), ...openWrites.values(), ...[...groups].map(([groupId, entry]) => ({ groupId, entry }))]
}
