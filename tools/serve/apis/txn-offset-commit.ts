// Commits offsets within a transaction. They are written to `__consumer_offsets` as one transactional record, which
// takes effect when the transaction commits. `commitWith` parses the request and builds the response, and `given` has
// the offsets that passed its checks. A group is created by a plain commit without offsets.

import type { PendingCommit } from "../../../src/model/groups/coordinator/records.ts"
import { offsetsLog, type TxnLogRecord } from "../../../src/model/transactions/entries.ts"
import { defineApi } from "../api.ts"
import { commitWith } from "../commits.ts"
import { callGroupCoordinator, groupAtBroker, groupWriteMs, hasOldCoordinator } from "../groups.ts"
import type { ServedOffsetCommit } from "../model/group-shard.ts"
import { senderOf, writeInTransaction } from "../transactions.ts"

export const serveTxnOffsetCommit = defineApi("TxnOffsetCommit", [0, 6], (request, context) =>
  commitWith(context, request, context.version >= 6, async (given) => {
    const { groupId, generationIdOrMemberEpoch: generation } = request
    if (groupId === "") return "INVALID_GROUP_ID"
    // The old coordinator creates the group before any check, and the new one even if all metadata is too large to
    // store.
    const createGroup = (): void => {
      if (!groupAtBroker(context, groupId))
        void callGroupCoordinator(context, groupId, { ...given, generation: -1, offsets: {} })
    }
    if (hasOldCoordinator(context)) createGroup()
    const { identity, ...sender } = senderOf(request)
    const commit = { ...given, isTransactional: true } as const
    const written: TxnLogRecord & PendingCommit<ServedOffsetCommit> = {
      kind: "offset",
      ...identity,
      ...unnumbered,
      generation,
      groupId,
      commit,
    }
    const asked = writeInTransaction(context, "TxnOffsetCommit", { ...sender, partition: offsetsLog, written })
    const { error } = await context.server.clock.within(groupWriteMs, asked, { error: "COORDINATOR_NOT_AVAILABLE" })
    if (error === null && Object.keys(given.offsets).length === 0) {
      createGroup()
      // The handler has already waited, so nobody else settles the model after this call.
      context.server.driver.settle()
    }
    if (error === "NOT_LEADER") return "NOT_COORDINATOR"
    return error?.startsWith("NOT_ENOUGH_REPLICAS") ? "COORDINATOR_NOT_AVAILABLE" : error
  }),
)

/** The type of a log record requires these numbers, but only the model's simulated applications use them. */
const unnumbered = { offset: 0, member: 0, value: 0, sequence: 0, transaction: 0 }
