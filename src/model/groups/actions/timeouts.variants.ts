import type { BrokerId } from "../../broker/ids.ts"
import { fencesEpochZero } from "../coordinator/consumer-group.variants.ts"
import { consumerOf, type GroupCall, type GroupSetup, type GroupView, groupAt } from "../state.ts"

/**
 * Before KAFKA-19233 a member that joined again was fenced each time, so its session expired although it was not
 * silent. Returns whether that holds for the KIP-848 member `id`: the group still has it with a previous epoch above 0,
 * its consumer is not stable, and each of its requests is still in flight (`"sent"`) or has failed. Its session timer
 * may then expire.
 */
export function isFencedOnRejoin({ config }: GroupSetup, state: GroupView, broker: BrokerId, id: string): boolean {
  const { group } = groupAt(state, broker)
  if (group?.type !== "consumer" || !fencesEpochZero(config.group)) return false
  const isKnown = group.members.some((one) => one.memberId === id && one.protocols === null && one.previousEpoch > 0)
  const isRefused = ({ response }: GroupCall): boolean =>
    typeof response === "string" ? response === "sent" : response.error !== "NONE"
  const own = state.consumers[consumerOf(id)]
  const connection = state.connections[consumerOf(id)]
  return isKnown && own?.phase !== "stable" && (connection?.calls.every(isRefused) ?? true)
}
