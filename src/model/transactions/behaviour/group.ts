import { countSchema } from "../../broker/topics-config.ts"
import { choice } from "../../choice.ts"

export const inputsMax = 3

/** The application that reads an input partition in a consumer group, and the choices of the group coordinator. */
export const groupChoices = {
  application: choice(
    { none: "setting", "exactly-once": "setting", "commits-offsets": "setting", "auto-commit": "setting" },
    "An application in which each producer also has a consumer. The consumers form a group, and read one input partition. `exactly-once`: for each input, one transaction writes an output and commits the offset. `commits-offsets`: it processes an input outside Kafka, and then calls commitSync. `auto-commit`: the consumer commits automatically (enable.auto.commit).",
  ),
  inputs: countSchema(1, inputsMax, 2, "The number of records in the input partition of the `application`"),
  offsetReset: choice(
    { earliest: "setting", latest: "setting" },
    "Where the `application` starts if its group has no committed offset (auto.offset.reset). `earliest`: at the first input. `latest`, Kafka's default: after the last one.",
  ),
  afterAbort: choice(
    { rewinds: "setting", readsOn: "setting" },
    "What the application does after it has aborted a transaction. `rewinds`: it seeks to the committed offset. `readsOn`: nothing, so its consumer returns the next input. Only with `application: exactly-once`.",
  ),
  txnOffsetCommit: choice(
    { namesMember: "current", anonymous: "older" },
    "Whose offsets the group coordinator accepts in a transaction. `namesMember`: the request names a member and its generation, and both are checked. `anonymous`: anybody's. Only with `application: exactly-once`.",
  ),
  pendingOffsets: choice(
    { awaited: "current", ignored: "older" },
    "What OffsetFetch does while an open transaction has an offset for the partition. `awaited`: it is rejected, and the consumer tries again. `ignored`: it returns the previous offset. Only with `application: exactly-once`.",
  ),
  autoCommit: choice(
    { inPoll: "current", anyTime: "wrong" },
    "When a consumer takes its position for an automatic commit. `inPoll`: at the start of a poll, when the application has processed the earlier records. `anyTime`: also between polls. Only with `application: auto-commit`.",
  ),
  waitingCommits: choice(
    { refused: "current", answeredAsFollower: "older" },
    "What happens to the offset commits that wait at a group coordinator when its broker becomes a follower. `refused`: the clients send them again. `answeredAsFollower`: until the coordinator is unloaded, the follower's high watermark can complete them successfully.",
  ),
}
