import type { ZooKeeperEvent } from "./events.ts"
import { listStats, type ZooKeeperIdReader } from "./ids.ts"
import type { VisibleZooKeeperRules } from "./model/state.ts"
import { epochOf } from "./model/sync.ts"

/**
 * The rules for one history: its settings, completed by what its responses show. If the zxids have several epochs, a
 * deposed leader may have announced an expiry that never happened, so by default such an announcement is not trusted.
 */
export function inferRules(
  { sync, expiry }: VisibleZooKeeperRules,
  events: readonly ZooKeeperEvent[],
  ids: ZooKeeperIdReader,
): VisibleZooKeeperRules {
  const epochs = new Set<number>()
  for (const event of events) {
    const zxid = event.type === "invoke" ? undefined : ids.zxid(event.zxid)
    if (zxid !== undefined) epochs.add(epochOf(zxid))
  }
  const countsChildren = events.some((event) =>
    listStats(event).some(({ cversion, numChildren, pzxid }) => (cversion ?? numChildren ?? pzxid) !== undefined),
  )
  return { sync, expiry: expiry ?? (epochs.size > 1 ? "announced" : "done"), countsChildren }
}
