import { convention, defineRules, guarantee } from "../../core/rule.ts"

const init = "Kafka's TransactionCoordinator.handleInitProducerId"
const ending = "Kafka's TransactionCoordinator.endTransaction"
const adding = "Kafka's TransactionCoordinator.handleAddPartitionsToTransaction"

/** The rules of the first protocol, and those that both protocols share. */
export const transactionRules = defineRules({
  "transactions-accept-writes": guarantee(
    "A producer can add partitions and groups to its transaction, and then send records and offsets",
    adding,
  ),
  "transactions-can-end": guarantee("A producer can commit or abort its open transaction", ending),
  "markers-take-one-offset": convention(
    "A transaction takes one offset for its marker in each of its partitions, and no other beside those of its records",
    "Kafka's ProducerAppendInfo.appendEndTxnMarker",
  ),
  "ends-can-be-repeated": guarantee("A commit or an abort that is sent again succeeds again", ending),
  "outcomes-are-final": guarantee("An abort after the commit is rejected, and so is a commit after the abort", ending),
  "ends-need-a-transaction": convention(
    "Without a transaction, a commit is rejected. In the original transaction protocol, an abort is rejected too",
    ending,
  ),
  "writes-need-an-added-partition": convention(
    "In the original transaction protocol, a partition that is not in the open transaction rejects its records (since Kafka 3.6)",
    "Kafka's TransactionCoordinator.handleVerifyPartitionsInTransaction",
  ),
  "misplaced-requests-have-an-invalid-state": convention(
    "The error for an EndTxn or a write that does not fit the transaction is INVALID_TXN_STATE. A write may get TRANSACTION_ABORTABLE, and a KIP-890 commit after an abort PRODUCER_FENCED",
    ending,
  ),
  "new-instances-get-a-new-epoch": guarantee(
    "InitProducerId for a known transactional id gives a higher epoch, or a new producer id",
    init,
  ),
  "old-instances-are-fenced": guarantee(
    "After InitProducerId, the earlier instance of a transactional id cannot write, add to a transaction or end one",
    `${adding}; ProducerAppendInfo.checkProducerEpoch`,
  ),
  "fenced-requests-name-the-epoch": convention(
    "The error for an old epoch is INVALID_PRODUCER_EPOCH, or from a coordinator PRODUCER_FENCED",
    "Kafka's KafkaApis.handleEndTxnRequest; ProducerAppendInfo.checkProducerEpoch",
  ),
  "offsets-commit-with-their-transaction": guarantee(
    "An offset that is sent in a transaction becomes the group's offset when the transaction is committed",
    "Kafka's OffsetMetadataManager.replayEndTransactionMarker",
  ),
  "uncommitted-offsets-stay-hidden": guarantee(
    "OffsetFetch shows no offset of an open or an aborted transaction",
    "Kafka's OffsetMetadataManager.replayEndTransactionMarker",
  ),
  "pending-offsets-are-unstable": guarantee(
    "OffsetFetch with requireStable returns UNSTABLE_OFFSET_COMMIT while, and only while, an open transaction has an offset for the partition",
    "Kafka's OffsetMetadataManager.fetchOffsets",
  ),
  "timeouts-have-a-maximum": convention(
    "A transaction timeout of 24 days is above transaction.max.timeout.ms, and gets INVALID_TRANSACTION_TIMEOUT",
    "Kafka's TransactionStateManager.validateTransactionTimeoutMs",
  ),
})

/** The rules that only the protocol of KIP-890 has. */
export const kip890Rules = defineRules({
  "writes-join-the-transaction": guarantee(
    "From Produce v12 on, a write adds its partition to the transaction",
    "Kafka's ReplicaManager.maybeSendPartitionsToTransactionCoordinator",
  ),
  "offsets-join-the-transaction": guarantee(
    "From TxnOffsetCommit v5 on, an offset adds its group to the transaction",
    "Kafka's TxnOffsetCommitRequest.json",
  ),
  "ends-raise-the-epoch": guarantee(
    "From EndTxn v5 on, each commit or abort gives the producer a higher epoch, or a new id",
    ending,
  ),
  "repeated-ends-give-the-same-epoch": guarantee(
    "An EndTxn that is retried with the old epoch succeeds, and gives the same id and epoch as before",
    ending,
  ),
  "aborts-need-no-transaction": guarantee(
    "An abort without a transaction succeeds and raises the epoch, since the client cannot know whether a write has begun one",
    ending,
  ),
  "late-writes-are-fenced": guarantee(
    "A write with the epoch of a transaction that has ended is rejected",
    "Kafka's ProducerAppendInfo.checkProducerEpoch",
  ),
  "fenced-requests-begin-nothing": convention(
    "A request that is rejected for its old epoch begins no transaction",
    adding,
  ),
  "late-ends-are-fenced": guarantee(
    "A duplicate of the last EndTxn that arrives during the next transaction is rejected",
    ending,
  ),
})
