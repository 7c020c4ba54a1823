import { convention, defineRules, guarantee } from "../../core/rule.ts"

const format = "Kafka's documentation, Implementation, Message Format"

export const readRules = defineRules({
  "logs-can-be-read": guarantee(
    "A fetch at any offset from the start to the end of a log succeeds",
    "Kafka's Partition.readRecords and LocalLog.read",
  ),
  "records-are-read-in-order": guarantee(
    "A fetch returns the records from its offset on, in order, and skips none",
    "Kafka's documentation, Design, Message Delivery Semantics",
  ),
  "values-come-back": guarantee("A record keeps its value, even if that is null, empty or large", format),
  "keys-come-back": guarantee("A record keeps its key, even if that is null or empty", format),
  "headers-come-back": guarantee("A record keeps its headers, in their order", format),
  "timestamps-come-back": guarantee(
    "A record keeps its timestamp, unless its batch is marked as LogAppendTime",
    format,
  ),
  "fetches-make-progress": guarantee(
    "A fetch below the end returns at least one batch, even if that is larger than its limit",
    "Kafka's FetchRequest.json, MaxBytes (KIP-74); ReplicaManager.readFromLog",
  ),
  "fetches-keep-their-limit": convention(
    "A fetch with a limit of one byte returns only one batch",
    "Kafka's ReplicaManager.readFromLog and LogSegment.read",
  ),
  "high-watermark-follows-all-records": guarantee(
    "The high watermark lies after every acknowledged record",
    "Kafka's Partition.checkEnoughReplicasReachOffset and Partition.readRecords",
  ),
  "high-watermark-is-the-next-offset": convention(
    "Once all replicas have all records, the high watermark is the offset that the next record gets",
    "Kafka's Partition.maybeIncrementLeaderHW",
  ),
  "fetches-name-the-log-start": convention(
    "A fetch response has the log start offset: the first offset that was not deleted",
    "Kafka's Partition.readRecords",
  ),
})
