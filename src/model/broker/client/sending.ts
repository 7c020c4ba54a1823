import type { Draft } from "immer"
import type { Visible } from "../../../engine/model.ts"
import type { PartitionName } from "../ids.ts"
import type { Client, Sending } from "./state.ts"

const nothing: Sending = { batch: null, request: null }

/** What a producer sends to a partition. If it has one request at a time, that is the one for all partitions. */
export const sendingTo = (client: Visible<Client>, partition: PartitionName | undefined): Sending =>
  client.sending === undefined || partition === undefined
    ? { batch: client.batch, request: client.outstanding.producer }
    : (client.sending[partition] ?? nothing)

/** Whether a producer has not reached its limit of requests, and sends nothing to this partition yet. */
export const maySendAnother = ({ sending }: Visible<Client>, partition: PartitionName, requestsMax: number): boolean =>
  sending === undefined || (sending[partition] === undefined && Object.keys(sending).length < requestsMax)

/** The partitions to which a producer sends. */
export const partitionsSentTo = ({ batch, sending }: Visible<Client>): readonly PartitionName[] =>
  sending === undefined ? (batch === null ? [] : [batch.partition]) : Object.keys(sending)

/**
 * Changes what a producer sends to a partition. If it can have several requests, `batch` and `outstanding.producer` are about this
 * partition during the change. So the same code serves both kinds of producers.
 */
export function whileSendingTo(client: Draft<Client>, partition: PartitionName | undefined, change: () => void): void {
  const { sending, outstanding } = client
  if (sending === undefined || partition === undefined) {
    change()
    return
  }
  const { batch, request } = sending[partition] ?? nothing
  const own = outstanding.producer
  client.batch = batch
  outstanding.producer = request
  change()
  if (client.batch === null && outstanding.producer === null) delete sending[partition]
  else sending[partition] = { batch: client.batch, request: outstanding.producer }
  client.batch = null
  outstanding.producer = own
}
