import { convention, defineRules, guarantee } from "../../core/rule.ts"

const sequences = "Kafka's ProducerAppendInfo.checkSequence"
const duplicates = "Kafka's UnifiedLog.analyzeAndValidateProducerState"

export const idempotenceRules = defineRules({
  "producers-get-an-id": guarantee(
    "InitProducerId gives a producer an id and an epoch",
    "Kafka's TransactionCoordinator.handleInitProducerId",
  ),
  "producer-ids-are-distinct": guarantee(
    "No two producers get the same id",
    "Kafka's TransactionCoordinator.handleInitProducerId",
  ),
  "next-sequence-is-written": guarantee(
    "A batch with the next sequence of its producer and partition is written",
    sequences,
  ),
  "resent-batches-are-written-once": guarantee(
    "A batch that an idempotent producer sends again is not written again, even on a new connection",
    duplicates,
  ),
  "resent-batches-are-acknowledged": guarantee(
    "Any of a producer's last five batches can be sent again, and gets a success or DUPLICATE_SEQUENCE_NUMBER",
    duplicates,
  ),
  "resent-batches-get-their-offset": convention(
    "A retry of one of a producer's last five batches succeeds with the batch's original offset",
    duplicates,
  ),
  "sequence-gaps-are-refused": guarantee(
    "A partition that knows a producer rejects a batch that skips a sequence, even at the start of a new epoch",
    sequences,
  ),
  "wrong-sequences-are-out-of-order": convention(
    "The error for a gap, and for a batch older than the last five, is OUT_OF_ORDER_SEQUENCE_NUMBER",
    sequences,
  ),
  "unknown-producers-may-begin-late": convention(
    "If a producer's first sequence in a partition is not 0, the batch is written, or rejected as out of order or of an unknown producer",
    sequences,
  ),
  "new-epochs-begin-at-sequence-0": guarantee(
    "An idempotent producer can raise its own epoch, and its batch with sequence 0 is then written",
    sequences,
  ),
  "old-epochs-are-refused": guarantee(
    "A partition rejects a batch with a lower epoch than it has from that producer",
    "Kafka's ProducerAppendInfo.checkProducerEpoch",
  ),
  "old-epochs-are-invalid": convention(
    "The error for a batch with an old producer epoch is INVALID_PRODUCER_EPOCH",
    "Kafka's ProducerAppendInfo.checkProducerEpoch",
  ),
  "epochs-count-by-partition": convention(
    "Only a batch that is written to a partition raises the epoch of an idempotent producer there",
    "Kafka's ProducerAppendInfo.checkProducerEpoch",
  ),
  "producers-outlive-their-records": convention(
    "A producer can continue with its next sequence after DeleteRecords has removed all its records",
    "Kafka's ProducerStateManager.onLogStartOffsetIncremented",
  ),
  "new-topics-know-no-producer": convention(
    "In a topic that was deleted and created again, a producer of the old topic can begin at sequence 0",
    sequences,
  ),
})
