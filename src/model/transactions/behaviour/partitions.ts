import { choice } from "../../choice.ts"

/** The choices of partition leaders and producers. */
export const partitionChoices = {
  verification: choice(
    { enabled: "current", disabled: "setting", recordsOnly: "older" },
    "Whether a leader asks the coordinator before it appends the first record of a transaction (transaction.partition.verification.enable). `disabled`: it appends the record of a KIP-98 producer immediately. With KIP-890 it still asks, because that adds the partition, but it needs no guard. `recordsOnly`: the group coordinator does the same with offsets.",
  ),
  verificationGuard: choice(
    { keptInOwnEpoch: "current", removedByAnyMarker: "wrong", none: "wrong" },
    "What a leader does with a record if a marker of its producer id arrives during verification. `keptInOwnEpoch`: it rejects the record, unless the producer uses KIP-890 and the marker has the record's epoch. `removedByAnyMarker`: it always rejects it. `none`: it appends it.",
  ),
  epochBeforeVerification: choice(
    { checked: "current", olderVerified: "older", ignored: "older" },
    "Whether a leader checks a record's epoch before verification with the coordinator. `checked`: it rejects an older epoch immediately. `olderVerified`: it sends that record for verification too. `ignored`: the same, and it skips verification if a transaction of any epoch is open.",
  ),
  fencedWhileVerified: choice(
    { epochError: "current", stateError: "older" },
    "The error for a record whose producer was fenced during verification. `epochError`: INVALID_PRODUCER_EPOCH. `stateError`: INVALID_TXN_STATE, which is fatal to Kafka Streams.",
  ),
  firstSequence: choice(
    { zero: "current", any: "older" },
    "The sequence number that a leader accepts from a KIP-890 producer that has no records in its log. With KIP-98 it accepts any.",
  ),
  olderCoordinator: choice(
    { fenced: "current", obeyed: "wrong" },
    "What a leader does with a marker of an older coordinator than the last one of that producer id. `fenced`: it rejects the marker. `obeyed`: it appends the marker, which is wrong: that can end a later transaction.",
  ),
  sameEpochMarker: choice(
    { refusedWhileOpen: "current", appended: "older", refused: "wrong" },
    "What a leader does with a KIP-890 marker whose epoch equals the producer's last known epoch. `refusedWhileOpen`: it rejects the marker if a transaction is open, and otherwise appends it (KIP-1228).",
  ),
  highWatermarkReads: choice(
    { once: "current", twice: "older" },
    "How often a leader reads its high watermark for a fetch with read_committed. `twice`: if no open transaction begins below it, the leader reads it again later, and the fetch ends there.",
    { onlyWith: { "budgets.reads": true } },
  ),
  refusedRecord: choice(
    { forbidsCommit: "current", ignored: "older" },
    "What happens to a transaction if the producer itself rejects one of its records, such as one that is too large. `forbidsCommit`: the application must abort. `ignored`: it can commit the other records.",
  ),
  epochAfterFailure: choice(
    { raised: "current", kept: "older" },
    "What a KIP-98 producer does after a failed send. `raised`: it aborts, and gets its next epoch with InitProducerId (KIP-360). `kept`: it aborts and keeps its epoch. If it has given up on a record that it was retrying, it fails.",
  ),
  oldEpochError: choice(
    { abortable: "current", fatal: "older" },
    "What a producer does when a leader rejects its record with INVALID_PRODUCER_EPOCH. `abortable`: it tries to abort. `fatal`: it fails.",
  ),
  unknownIdError: choice(
    { fatal: "current", abortable: "older" },
    "What a producer does after INVALID_PRODUCER_ID_MAPPING. `fatal`: it fails. `abortable`: its application aborts, and it gets a new producer id with InitProducerId.",
  ),
}
