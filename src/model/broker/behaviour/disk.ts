import { choice } from "../../choice.ts"

/** What brokers keep on disk, and what they find there after a restart. */
export const diskBehaviour = {
  retention: choice(
    { belowHighWatermark: "current", belowLogEnd: "older" },
    "Which records retention can delete. `belowHighWatermark`: only those below the high watermark. `belowLogEnd`: any record.",
  ),
  segmentFlush: choice(
    { withDirectory: "current", fileOnly: "older" },
    "What a broker fsyncs to disk when it flushes a new segment. `withDirectory`: the file, and the directory that lists it. `fileOnly`: the file, so a power failure can take the whole segment (before 3.0, KAFKA-3968).",
    { onlyWith: { flushesEveryRecord: true } },
  ),
  epochRecovery: choice(
    { allEpochs: "current", withoutEpochZero: "older" },
    "Which leader epochs a log recovers from its records after a power failure. `allEpochs`: all. `withoutEpochZero`: all except epoch 0.",
  ),
  outOfRange: choice(
    { goesOn: "current", startsOver: "older" },
    "What a follower does after OFFSET_OUT_OF_RANGE if the leader's log is at least as long as its own. `goesOn`: it continues at its own log end, unless the leader's log starts after that. `startsOver`: it deletes its log and starts at the beginning of the leader's (before KAFKA-2143).",
  ),
  deletedLastEpoch: choice(
    { trusted: "current", startsOver: "unreleased" },
    "What happens to a follower that fetches at the leader's log start offset, if the leader has deleted the follower's last epoch. `trusted`: its log counts as matching. `startsOver`: it gets OFFSET_OUT_OF_RANGE, and starts an empty log there.",
  ),
  highWatermarkBelowLogStart: choice(
    { raised: "current", kept: "older" },
    "What happens to the high watermark when a log is deleted and starts again at a higher offset. `raised`: it rises to that offset. `kept`: it stays below the log start.",
  ),
}
