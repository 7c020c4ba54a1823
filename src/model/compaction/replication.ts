import { type Action, action, type Visible } from "../../engine/model.ts"
import { computeHighWatermark } from "../broker/decisions/high-watermark.ts"
import { endOffsetForEpoch, epochsBefore, epochsWith, findTruncationPoint } from "../broker/decisions/leader-epochs.ts"
import type { BrokerId } from "../broker/ids.ts"
import { upTo } from "../up-to.ts"
import type { CompactionConfig } from "./config.ts"
import {
  appendBatch,
  batchesFrom,
  type CompactedLog,
  deleteSegmentsBelow,
  emptyLog,
  keepLoadedUnstable,
  recoverLog,
  refreshUnstable,
  startOver,
  truncateLog,
} from "./log.ts"
import { type CompactedPartition, changeLog, logOf, type PartitionDraft } from "./state.ts"

export type CompactionBroker = { readonly broker: BrokerId }

export const eachBroker = ({ kafka }: CompactionConfig): readonly CompactionBroker[] =>
  upTo(kafka.replicationFactor).map((broker) => ({ broker }))

export const leaderEpochOf = ({ epochs }: CompactedLog): number => epochs.at(-1)?.epoch ?? 0

/** Followers, crashes and elections. A fetch and its response are one step. */
export function replicationActions(config: CompactionConfig): readonly Action<CompactedPartition>[] {
  const choices = eachBroker(config)
  const fetchAction = (name: string, isInSync: boolean): Action<CompactedPartition> =>
    action<CompactedPartition, CompactionBroker>(name, {
      kind: "protocol",
      cites: ["compaction.gaps", "compaction.epoch-starts"],
      choices,
      guard: (state, { broker }) =>
        state.isr.includes(broker) === isInSync &&
        !state.down.includes(broker) &&
        canFetchProgress(config, state, broker),
      effect: (draft, { broker }) => fetch(config, draft, broker),
    })
  // A broker recovers its log, and truncates it to match the leader's in the same step.
  const restart = (draft: PartitionDraft, { broker }: CompactionBroker): void => {
    draft.down = draft.down.filter((one) => one !== broker)
    changeLog(draft, broker, (log) => {
      const loaded = recoverLog(log, config)
      return keepLoadedUnstable(withoutDivergence(config, loaded, logOf(draft)), loaded, config)
    })
  }
  return [
    // Followers in the ISR and outside of it have separate actions, so that `prompt` can select the first alone.
    fetchAction("Replicate", true),
    fetchAction("CatchUp", false),
    action<CompactedPartition, CompactionBroker>("CrashBroker", {
      kind: "fault",
      spends: "brokerCrashes",
      cites: ["network.crash"],
      choices,
      guard: (state, { broker }) =>
        !state.down.includes(broker) && state.isr.some((one) => one !== broker) && isNext(config, state, broker),
      effect(draft, { broker }) {
        draft.down = [...draft.down, broker].sort()
        draft.isr = draft.isr.filter((one) => one !== broker)
        if (draft.leader === broker) elect(config, draft, Math.min(...draft.isr))
        advanceHighWatermark(config, draft)
      },
    }),
    action<CompactedPartition, CompactionBroker>("RestartBroker", {
      kind: "healing",
      cites: ["kafka.restart", "kafka.producer-snapshot", "compaction.recovery", "compaction.stable-after-truncation"],
      choices,
      guard: (state, { broker }) => state.down.includes(broker) && isNext(config, state, broker),
      effect: restart,
    }),
    action<CompactedPartition, CompactionBroker>("RestartBrokerWithoutDisk", {
      kind: "fault",
      spends: "diskLosses",
      cites: ["compaction.gaps"],
      choices,
      guard: (state, { broker }) => state.down.includes(broker) && logOf(state, broker).end > 0,
      effect(draft, choice) {
        changeLog(draft, choice.broker, () => emptyLog())
        restart(draft, choice)
      },
    }),
    action<CompactedPartition, CompactionBroker>("MoveLeader", {
      kind: "fault",
      spends: "leaderChanges",
      cites: ["kafka.preferred-election"],
      choices,
      guard: ({ isr, leader }, { broker }) => broker !== leader && isr.includes(broker),
      effect(draft, { broker }) {
        elect(config, draft, broker)
        advanceHighWatermark(config, draft)
      },
    }),
  ]
}

/** Whether `outageOrder` lets a broker crash or restart now. */
function isNext({ kafka, budgets }: CompactionConfig, state: Visible<CompactedPartition>, broker: BrokerId): boolean {
  const crashes = budgets.brokerCrashes - (state.budgets.brokerCrashes ?? 0)
  const restarts = crashes - state.down.length
  return (kafka.outageOrder[crashes + restarts] ?? broker) === broker
}

/** Raises the leader's high watermark to what the whole ISR has. */
export function advanceHighWatermark({ kafka }: CompactionConfig, draft: PartitionDraft): void {
  if (draft.isr.length < kafka.minInsyncReplicas) return
  const leader = logOf(draft)
  const ends = draft.isr.map((broker) => logOf(draft, broker).end)
  const highWatermark = computeHighWatermark(leader.highWatermark, leader.end, ends)
  changeLog(draft, draft.leader, (log) => ({ ...log, highWatermark }))
  draft.history.committed = Math.max(draft.history.committed, highWatermark)
}

/**
 * Whether a fetch would change anything: bring a batch, move the follower's log start or high watermark, or add it to
 * the ISR. Under the mutant `gaps: rejected`, a follower is stuck at a batch that begins above its log end.
 */
function canFetchProgress(
  { compaction }: CompactionConfig,
  state: Visible<CompactedPartition>,
  broker: BrokerId,
): boolean {
  const own = logOf(state, broker)
  const leader = logOf(state)
  const [next] = batchesFrom(leader, own.end)
  if (next) return next.first <= Math.max(own.end, leader.start) || compaction.gaps === "accepted"
  return (
    own.start < leader.start || own.highWatermark < Math.min(own.end, leader.highWatermark) || mayJoin(state, broker)
  )
}

/** Partition.isFollowerInSync. */
function mayJoin(state: Visible<CompactedPartition>, broker: BrokerId): boolean {
  const { highWatermark, epochs } = logOf(state)
  return (
    !state.isr.includes(broker) && logOf(state, broker).end >= Math.max(highWatermark, epochs.at(-1)?.startOffset ?? 0)
  )
}

/**
 * One fetch with its response. A follower that is behind the leader's log start first starts an empty log there. It appends one
 * batch, may join the ISR, and then takes the leader's high watermark and log start.
 */
function fetch(config: CompactionConfig, draft: PartitionDraft, broker: BrokerId): void {
  const leader = logOf(draft)
  if (logOf(draft, broker).end < leader.start) changeLog(draft, broker, () => startOver(leader, config))
  changeLog(draft, broker, (log) => withNextBatch(config, log, leader))
  if (mayJoin(draft, broker)) draft.isr = [...draft.isr, broker].sort()
  advanceHighWatermark(config, draft)
  changeLog(draft, broker, (log) => {
    const highWatermark = Math.max(log.start, Math.min(log.end, logOf(draft).highWatermark))
    return deleteSegmentsBelow({ ...refreshUnstable(log), highWatermark }, leader.start, config)
  })
}

/**
 * The follower's log with the leader's next batch. After a gap, the follower assumes that an epoch starts with the
 * first batch that it gets. With a fix that no release has, it takes the leader's epoch starts instead.
 */
function withNextBatch({ compaction }: CompactionConfig, log: CompactedLog, leader: CompactedLog): CompactedLog {
  const [batch] = batchesFrom(leader, log.end)
  if (batch === undefined) return log
  const next = appendBatch(log, batch)
  if (batch.first === log.end || compaction.epochStarts === "fromBatches") return next
  return { ...next, epochs: epochsBefore(leader.epochs, next.end) }
}

function elect(config: CompactionConfig, draft: PartitionDraft, leader: BrokerId): void {
  const epoch = leaderEpochOf(logOf(draft)) + 1
  const { end } = logOf(draft, leader)
  draft.leader = leader
  changeLog(draft, leader, (log) => ({ ...log, epochs: epochsWith(log.epochs, epoch, end) }))
  for (const { broker } of eachBroker(config))
    if (broker !== leader && !draft.down.includes(broker))
      changeLog(draft, broker, (log) => withoutDivergence(config, log, logOf(draft)))
  // For the properties: the uncommitted batches that the new leader lacks no longer count as written or sent.
  const { history } = draft
  draft.written = draft.written.filter(({ last }) => last < Math.max(end, history.committed))
  for (const [producer, offset] of Object.entries(history.lastSent))
    if (offset >= end) delete history.lastSent[producer]
}

/** Truncates by leader epochs, in as many rounds as that takes (KIP-279). */
function withoutDivergence(config: CompactionConfig, log: CompactedLog, leader: CompactedLog): CompactedLog {
  const atLeader = log.epochs.length > 0 && endOffsetForEpoch(leader.epochs, leader.end, leaderEpochOf(log))
  if (!atLeader) return truncateLog(log, log.highWatermark, config)
  const own = { end: endOffsetForEpoch(log.epochs, log.end, atLeader.epoch), logEnd: log.end }
  const { offset, complete } = findTruncationPoint(own, atLeader)
  const truncated = truncateLog(log, offset, config)
  return complete ? truncated : withoutDivergence(config, truncated, leader)
}
