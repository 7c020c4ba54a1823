import type { PendingCommit } from "../../model/groups/coordinator/records.ts"
import type { ServedOffsetCommit } from "../../model/served/group-shard.ts"
import { offsetsLog, type TxnLogRecord } from "../../model/transactions/entries.ts"
import { serves } from "../api.ts"
import { commitWith } from "../commits.ts"
import { askGroup, groupAtBroker, groupWriteMs, hasOldCoordinator } from "../groups.ts"
import { senderOf, writeInTransaction } from "../transactions.ts"

export const serveTxnOffsetCommit = serves("TxnOffsetCommit", [0, 6], (request, at) =>
  commitWith(at, request, at.version >= 6, async (given) => {
    const { groupId, generationIdOrMemberEpoch: generation } = request
    if (groupId === "") return "INVALID_GROUP_ID"
    // The old coordinator creates the group before any check, and the new one even if all metadata is too large to store.
    const createGroup = (): void => {
      if (!groupAtBroker(at, groupId)) void askGroup(at, groupId, { ...given, generation: -1, offsets: {} })
    }
    if (hasOldCoordinator(at)) createGroup()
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
    const asked = writeInTransaction(at, "TxnOffsetCommit", { ...sender, partition: offsetsLog, written })
    const { error } = await at.server.clock.within(groupWriteMs, asked, { error: "COORDINATOR_NOT_AVAILABLE" })
    if (error === null && Object.keys(given.offsets).length === 0) {
      createGroup()
      at.server.driver.settle()
    }
    if (error === "NOT_LEADER") return "NOT_COORDINATOR"
    return error?.startsWith("NOT_ENOUGH_REPLICAS") ? "COORDINATOR_NOT_AVAILABLE" : error
  }),
)

/** The numbers that only the model's own applications have. */
const unnumbered = { offset: 0, member: 0, value: 0, sequence: 0, transaction: 0 }
