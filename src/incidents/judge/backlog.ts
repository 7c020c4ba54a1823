// Speeds up the check of liveness after a long incident, by moving each consumer close to the end of its log.
//
// The consumer of an incident reads only when an event says so. Once faults have stopped, it would read every earlier
// record one by one, which makes that check as slow as the whole run.

import { storedPartitions } from "../../../properties/kafka/stored-partitions.ts"
import { applyEffect } from "../../engine/index.ts"
import { replicaName } from "../../model/broker/index.ts"
import { isKafkaState } from "../events/states.ts"

/** A shorter backlog is read in full. */
const backlogMin = 8

/**
 * The state in which each consumer has read all but the last committed record, wherever nothing lies in its way: no
 * record is missing or of a transaction, and the log agrees with what it has read. `lastEpochs` has the leader epoch of
 * the last record that a consumer has read.
 */
export function skipBacklog(state: object): object {
  if (!isKafkaState(state) || state.counters.records < backlogMin) return state
  const skips = Object.entries(state.clients).flatMap(([client, { positions, lastEpochs, outstanding }]) =>
    storedPartitions(state).flatMap(({ partition, replicas }) => {
      const logs = replicas.flatMap((broker) => state.replicas[replicaName(broker, partition)] ?? [])
      const [from = 0, to] = [positions[partition], Math.max(...logs.map(({ highWatermark }) => highWatermark)) - 1]
      const log = logs.find(({ highWatermark }) => highWatermark > to)?.log ?? []
      if (from < 0 || to - from < backlogMin || outstanding.consumer !== null) return []
      const agrees = (lastEpochs[partition] ?? log[from - 1]?.epoch) === log[from - 1]?.epoch
      const isPlain = log.every((entry, offset) => offset < from || (entry !== null && entry.content === undefined))
      return agrees && isPlain ? { client, partition, to, epoch: log[to - 1]?.epoch as number } : []
    }),
  )
  if (skips.length === 0) return state
  return applyEffect(state, ({ clients }) => {
    for (const { client, partition, to, epoch } of skips) {
      const consumer = clients[client]
      if (consumer === undefined) continue
      consumer.positions[partition] = to
      consumer.lastEpochs[partition] = epoch
    }
  })
}
