import type { Step } from "../../src/engine/model.ts"
import type { ReceivedVote, ZooKeeperState } from "../../src/model/zookeeper/index.ts"

/** A vote that one server receives from another. */
export interface ReceivedNotification extends ReceivedVote {
  readonly from: number
  readonly to: number
}

/** The vote that a server receives in a step, or null. */
export function findReceivedNotification(
  before: ZooKeeperState,
  { action, choice }: Step,
): ReceivedNotification | null {
  if (action !== "HandleNotification") return null
  const { from, to } = choice as { readonly from: number; readonly to: number }
  const notification = before.electionChannels[`zk${from}>zk${to}`]?.[0]
  return notification?.vote == null ? null : { ...notification, vote: notification.vote, from, to }
}
