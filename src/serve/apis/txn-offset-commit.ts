import type { PendingCommit } from "../../model/open/group-shard.ts"
import { offsetsLog, type Written } from "../../model/transactions/entries.ts"
import { serves } from "../api.ts"
import { commitWith, groupWriteMs, protocolAt, senderOf } from "../coordinators.ts"

export const serveTxnOffsetCommit = serves("TxnOffsetCommit", [0, 5], async (request, at) => ({
  topics: await commitWith(at, request.topics, async (offsets) => {
    const { groupId, memberId, groupInstanceId: instanceId, generationIdOrMemberEpoch: generation } = request
    if (groupId === "") return "INVALID_GROUP_ID"
    const { identity, ...sender } = senderOf(request)
    const commit = { kind: "OffsetCommit", isTransactional: true, memberId, instanceId, generation, offsets } as const
    const written: Written & PendingCommit = { kind: "offset", ...identity, ...unnumbered, generation, groupId, commit }
    const { driver, clock } = at.server
    const asked = driver.transactions.submit(at.broker, {
      kind: "Produce",
      ...sender,
      partition: offsetsLog,
      written,
      protocol: protocolAt(at, "TxnOffsetCommit"),
    })
    const { error } = await clock.within(groupWriteMs, asked, { error: "COORDINATOR_NOT_AVAILABLE" })
    if (error === "NOT_LEADER") return "NOT_COORDINATOR"
    if (error === "INVALID_TXN_STATE" && at.version >= 4) return "TRANSACTION_ABORTABLE"
    return error?.startsWith("NOT_ENOUGH_REPLICAS") ? "COORDINATOR_NOT_AVAILABLE" : error
  }),
}))

/** The numbers that only the model's own applications have. */
const unnumbered = { offset: 0, member: 0, value: 0, sequence: 0, transaction: 0 }
