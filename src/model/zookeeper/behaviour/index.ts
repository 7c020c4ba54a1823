import * as z from "zod"
import { choice } from "../../choice.ts"
import { describeKey, type KeyMetadata } from "../../key-description.ts"
import { racksConfig } from "../../network/racks.ts"
import { groupOptions } from "../groups.ts"
import { diskBehaviour } from "./disk.ts"
import { electionBehaviour } from "./election.ts"
import { lockBehaviour } from "./locks.ts"
import { requestBehaviour } from "./requests.ts"
import { synchronisationBehaviour } from "./synchronisation.ts"
import { threadBehaviour } from "./threads.ts"

/** These keys are declared in the files for the levels `zab` and `server`, but have an effect with `grain: atomic` too. */
const ofEveryLevel = ["newEpochZxid", "emptyDatabase", "replay"]

/**
 * Notes in the description of each key that it has no effect with `grain: atomic`, because only servers that exchange messages
 * read it. A key that already has a condition on `grain` keeps that one.
 */
function markNotAtomic<Keys extends Record<string, z.ZodType>>(keys: Keys): Keys {
  const described = Object.entries(keys).map(([name, schema]) => {
    const { description, conditions = [] } = schema.meta() as KeyMetadata
    if (ofEveryLevel.includes(name) || conditions.some(({ key }) => key === "grain")) return [name, schema]
    const marked = describeKey(description, { notWith: { grain: "atomic" } })
    return [name, schema.meta({ ...schema.meta(), ...marked, conditions: conditions.concat(marked.conditions ?? []) })]
  })
  return Object.fromEntries(described)
}

/** How an ensemble behaves: every rule with a history, or with an instructive wrong version, as a named choice. */
export const zooKeeperBehaviour = z
  .strictObject({
    grain: choice(
      { atomic: "setting", zab: "setting", server: "setting" },
      "The level of detail. `atomic`: an election or a write is one step. `zab`: servers exchange the messages of Zab. `server`: servers work as ZooKeeper's code does, with threads, disk and fast leader election.",
    ),
    observers: z
      .int()
      .min(0)
      .max(2)
      .default(0)
      .meta(
        describeKey("The number of observers, which serve clients but do not vote.", { onlyWith: { grain: "server" } }),
      ),
    electionQuorum: choice(
      { majority: "current", half: "wrong", minority: "wrong" },
      "How many voters elect a leader. `majority`: more than half. `half`: half of them, rounded up, which is wrong: two halves of four servers can each elect a leader. `minority`: one fewer than a majority, which is wrong too.",
    ),
    electors: choice(
      { all: "current", anyQuorum: "setting" },
      "Which voters take part in an election. `all`: every reachable voter. `anyQuorum`: any quorum, without waiting for the others.",
    ),
    writeQuorum: choice(
      { majority: "current", half: "wrong", minority: "wrong" },
      "How many voters must log a transaction before it is committed. `majority`: more than half. `half`: half of them, rounded up, which is wrong. `minority`: one fewer than a majority, which is wrong too.",
    ),
    flush: choice(
      { beforeAck: "current", afterAck: "setting" },
      "When a server flushes a transaction to disk. `beforeAck`: before it acknowledges the transaction. `afterAck`: after that, as with `forceSync=no`, so a crash can lose an acknowledged transaction.",
      { onlyWith: { grain: "atomic" } },
    ),
    watches: choice(
      { eventFirst: "current", replyFirst: "wrong", everyTime: "wrong" },
      "How watches fire. `eventFirst`: once, and the client receives the event before it can see the change. `replyFirst`: the client can see the change before the event, which is wrong. `everyTime`: a watch fires for every change, which is wrong.",
    ),
    reconnection: choice(
      { monotonic: "current", anyServer: "wrong" },
      "Which clients a server accepts. `monotonic`: only those that have seen no later zxid than its own. `anyServer`: all, which is wrong: a client can then see an older state than before.",
    ),
    sessionEnd: choice(
      { removesEphemerals: "current", removesEphemeralsLater: "wrong", keepsEphemerals: "wrong" },
      "What happens to the ephemeral nodes of a session that ends. `removesEphemerals`: the same transaction deletes them. `removesEphemeralsLater`: they are deleted some time later, as brokers have seen it happen, which is wrong. `keepsEphemerals`: they stay, which is wrong.",
    ),
    synchronisation: choice(
      { leadersHistory: "current", withoutTruncation: "wrong", onlyAtElection: "wrong" },
      "How a follower takes over its leader's history. `leadersHistory`: completely, whenever it joins. `withoutTruncation`: a follower that is ahead of its leader keeps its extra transactions, as in ZOOKEEPER-1154, which is wrong. `onlyAtElection`: a server that comes after the election cannot join, which is wrong.",
      { onlyWith: { grain: "atomic" } },
    ),
    zxidsPerEpoch: z
      .int()
      .min(1)
      .max(999_999)
      .default(999_999)
      .describe("How many transactions a leader can number before it has to step down. ZooKeeper's limit is 2^32 - 1."),
    ...groupOptions,
    racks: racksConfig("The servers of each rack, such as { a: [1], b: [2], c: [3] }."),
    ...markNotAtomic(electionBehaviour),
    ...markNotAtomic(synchronisationBehaviour),
    ...markNotAtomic(requestBehaviour),
    ...lockBehaviour,
    ...markNotAtomic(diskBehaviour),
    ...markNotAtomic(threadBehaviour),
  })
  .readonly()

export type ZooKeeperBehaviour = z.infer<typeof zooKeeperBehaviour>

/** The default behaviour, which satisfies every property. */
export const defaultZooKeeperBehaviour: ZooKeeperBehaviour = zooKeeperBehaviour.parse({})
