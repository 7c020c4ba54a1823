import { type DataPlane, partitionName } from "../../model/broker/index.ts"
import { happen } from "./happen.ts"
import { settled } from "./settle.ts"
import { newTopic, partition, type Situation, type Trial } from "./trial.ts"

/** What became of a record that a client has sent. */
export interface Written {
  readonly situation: Situation
  readonly isAcknowledged: boolean
}

/** A client sends a record with acks=all, and the cluster settles. */
export function write(trial: Trial, situation: Situation): Written {
  const sent = happen(trial, situation, "Produce", { partition, acks: "all" })
  if (sent === undefined) return { situation, isAcknowledged: false }
  const after = settled(trial, sent)
  const { history, counters } = after.state
  const isAcknowledged = history.acknowledged[partition]?.some(({ value }) => value === counters.records) === true
  return { situation: after, isAcknowledged }
}

/** Whether a consumer that starts from the beginning gets a record. */
export function canRead(trial: Trial, situation: Situation): boolean {
  const isRead = ({ history }: DataPlane): boolean => (history.consumed[partition]?.length ?? 0) > 0
  return isRead(settled(trial, situation, { until: isRead, reads: true }).state)
}

/** Whether a topic can be created, and its partition gets a leader. */
export function canCreateTopic(trial: Trial, situation: Situation): boolean {
  const requested = happen(trial, situation, "CreateTopic", { topic: newTopic })
  if (requested === undefined) return false
  const created = partitionName(newTopic, 0)
  const isLed = (state: DataPlane): boolean =>
    trial.metadata(state).partitions.some((stored) => stored.partition === created && stored.leader !== null)
  return isLed(settled(trial, requested, { until: isLed }).state)
}
