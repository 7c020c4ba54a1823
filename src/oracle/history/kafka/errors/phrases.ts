// The table by which meaning.ts classifies errors. Each phrase is a regular expression over the lower-case words of an
// error text. A wrong entry under `refused` could cause a false violation, so a doubtful error belongs under `open`.

/** What an error says of the request that caused it. */
export type KafkaErrorClass =
  /** Nothing: the request may have taken effect. */
  | "open"
  /** The leader, controller or coordinator is not in charge. It may have been when the request came. */
  | "moved"
  /** The log has this batch already. */
  | "duplicate"
  /** The request was refused before it had any effect. */
  | "refused"

/** Kafka's error codes with a meaning, and the patterns of the words that clients use for them. */
interface Spellings {
  readonly meaning: KafkaErrorClass
  readonly codes: readonly number[]
  readonly phrases: readonly string[]
}

const open: Spellings = {
  meaning: "open",
  codes: [-1, 7, 8, 13, 20, 56],
  phrases: [
    // The broker failed, or gave up waiting, possibly after the append.
    "^unknown$|^err unknown$|resp err unknown$|unknown (server|broker|error)|unexpected (server )?error",
    "after append|written to (the log|insufficient)|storage (error|exception)|disk error",
    // No answer came.
    "timeout|timed? out|deadline|time limit|etimedout|expiring \\d+ record|cancell?ed|interrupted|wakeup",
    "network|disconnect(ed)?|connect(ion|ions|ed)?|transport|socket|broken pipe|eof|econn[a-z]+|epipe|closed",
    "broker (is )?not (available|found)|no brokers? available|(out of|all) (available )?brokers|node not ready",
    "kafka unavailable|incomplete response|did not contain all|correlation id|shutting down|crash|no answer",
    // The client gave up, possibly after an attempt that succeeded.
    "retries|retried too many|purged?|aborting|transaction (was )?aborted|illegal transition|end txn",
    // librdkafka's own errors, unless it did not even queue the record.
    "(^|error |str )local (?!queue full|(key|value) serialization)[a-z]+|err (fatal|fail|destroy|resolve|state)",
  ],
}

const moved: Spellings = {
  meaning: "moved",
  codes: [3, 5, 6, 9, 11, 14, 15, 16, 41, 52, 74, 75, 80, 100, 103],
  phrases: [
    "not (the )?(current )?leader|no leader|leader not available|leader epoch|replica (is |information )?not available",
    "unknown (topic|partition)|inconsistent topic id|does not host this topic|topic id did not match",
    "topic (or )?partition (that )?does not exist",
    "not (the correct )?controller|controller (moved|epoch|is not available)",
    "coordinator (is )?(still )?(load|loading|not available|fenced)|not (the correct )?coordinator|not coordinated by",
    "(group|offsets) load in progress",
  ],
}

const duplicate: Spellings = { meaning: "duplicate", codes: [46], phrases: ["duplicate sequence"] }

const refused: Spellings = {
  meaning: "refused",
  codes: [
    1, 2, 4, 10, 12, 17, 18, 19, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 42, 43,
    44, 45, 47, 48, 49, 50, 51, 53, 55, 58, 59, 69, 73, 76, 78, 79, 81, 82, 84, 87, 88, 89, 90, 110, 111, 112, 113, 120,
  ],
  phrases: [
    // The leader checks these before it appends.
    "not enough (in sync )?replicas|fewer in sync replicas|required acks|too large|larger than (the )?(max|configured)",
    "corrupt (message|record)|its crc|invalid (msg|message|record|timestamp|topic|request)|^topic exception",
    "err topic exception|failed (the validation|to validate)|timestamp of the message|policy violation",
    "unsupported (version|compression|sasl|assignor)|version (of api is )?not supported",
    "message format|compression type|request being malformed|configured policy|fetch size is invalid",
    "authorization (failed|exception)|^authorization$|not authorized|authentication (failed|exception)|sasl state",
    // Producers and transactions.
    "out of order sequence|invalid (producer|pid|txn)|old epoch|unknown producer|locate the producer metadata",
    "producer fenced|newer producer|concurrent (transactions|operation)|transaction abortable|in an invalid state",
    "producer id which is not|error with the transaction|in (an )?error state|not in a transaction",
    // Consumers and groups.
    "offset out of range|range of offsets|offset not available|no offset for partition|invalid fetch size",
    "rebalance in progress|is rebalancing|illegal generation|generation id is not|unknown member|aware of this member",
    "member id required|member epoch|(fenced|unreleased) instance|unstable offsets?|commit failed|invalid commit offset",
    "invalid group|inconsistent group|group id not found|group max size",
    "member is not known|group is in progress|valid member id|static consumer|not caught up",
    // Topics.
    "topic (already )?exists|name already exists|deletion (is )?disabled|throttling quota|operation not attempted",
    "invalid (partitions|replication factor|replica assignment|config|configuration)",
    "(replication factor|replica assignment|number of partitions|configuration) is (invalid|below)",
    "election not needed|did not attempt to execute",
    // The client did not send the request.
    "not sent|queue full|buffer exhausted|max buffered|cannot buffer more|serialization (error|exception)",
    // The definite errors of Jepsen's clients and of Maelstrom.
    "^(add offsets|txn offset commit|abort|partitions (assigned|revoked|lost))$",
    "^(node not found|not supported|temporarily unavailable|malformed request|precondition failed|txn conflict)",
    "^key (does not exist|already exists)",
  ],
}

/** The most cautious meaning comes first. A text with several, such as an exception and its cause, has the first. */
export const spellings: readonly Spellings[] = [open, moved, duplicate, refused]
