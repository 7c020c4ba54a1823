import { choice } from "../../choice.ts"

/** What brokers keep on disk, and what they find there after a restart. */
export const diskBehaviour = {
  diskFailure: choice(
    ["stopsReplica", "stopsBroker"],
    "What a broker does if a disk with one of its replicas fails. `stopsReplica`: it stops using that replica, and goes on with the others. `stopsBroker`: it stops (before 1.0, KIP-112).",
    { before: "stopsReplica" },
  ),
  movedReplica: choice(
    ["created", "refused"],
    "What a broker with a failed disk does with a partition that moves to it. `created`: it creates a log on another disk. `refused`: it does not, so the reassignment never ends (before 2.7, KAFKA-10314).",
    { before: "created" },
  ),
  retention: choice(
    ["belowHighWatermark", "belowLogEnd"],
    "Which records retention can delete. `belowHighWatermark`: only those below the high watermark. `belowLogEnd`: any record.",
  ),
  deadLeader: choice(
    ["createsLog", "createsNoLog"],
    "What a broker does with a LeaderAndIsr request whose leader it does not know to be alive. `createsLog`: it takes the log into use, with the high watermark from disk. `createsNoLog`: it does nothing, so the next checkpoint loses that high watermark (before KAFKA-1647).",
  ),
  segmentFlush: choice(
    ["withDirectory", "fileOnly"],
    "What a broker forces to disk when it flushes a new segment. `withDirectory`: the file, and the directory that lists it. `fileOnly`: the file, so a loss of power can take the whole segment (before 3.0, KAFKA-3968). Only with `flushesEveryRecord`.",
    { before: "withDirectory" },
  ),
  interruptedLoad: choice(
    ["rebuildsIndexes", "trustsIndexes"],
    "What a broker does at its next start if it crashed while it loaded cleanly closed logs. `rebuildsIndexes`: it recovers the logs. `trustsIndexes`: it reads a timestamp of 0 from a time index, so retention deletes new records (2.3 to 2.7, KAFKA-10471).",
    { before: "rebuildsIndexes" },
  ),
  epochRecovery: choice(
    ["allEpochs", "withoutEpochZero"],
    "Which leader epochs a log recovers from its records after a loss of power. `allEpochs`: all. `withoutEpochZero`: all except epoch 0.",
  ),
  outOfRange: choice(
    ["goesOn", "startsOver"],
    "What a follower does after OFFSET_OUT_OF_RANGE if the leader's log is at least as long as its own. `goesOn`: it continues at its own log end, unless the leader's log starts after that. `startsOver`: it deletes its log and starts at the beginning of the leader's (before KAFKA-2143).",
  ),
  highWatermarkBelowLogStart: choice(
    ["raised", "kept"],
    "What happens to the high watermark when a log is deleted and starts again at a higher offset. `raised`: it rises to that offset. `kept`: it stays below the log start.",
  ),
}
