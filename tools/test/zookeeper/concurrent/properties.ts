// The properties of ZooKeeper's history checker, as rules of the concurrent phase.

import { propertiesInOrder } from "../../../../src/oracle/history/zookeeper/proof/properties.ts"
import type { StrictRule } from "../../../strict/core/rule.ts"
import { type RecordedLine, type RecordedOperation, succeeded } from "../../concurrent/operations.ts"
import { firstSentence, type LiveProperties } from "../../concurrent/properties.ts"

/** The fields of a recorded line that are read back. */
interface ZooKeeperLine extends RecordedLine {
  readonly sequential?: boolean
  readonly operations?: readonly ZooKeeperLine[]
  readonly zxid?: string
  readonly stat?: { readonly ephemeralOwner: string; readonly cversion?: number; readonly numChildren?: number }
}

type Answered = RecordedOperation<ZooKeeperLine>

const isWrite = (one: Answered): boolean => succeeded(one, "create", "set", "delete", "multi")
const isRead = (one: Answered): boolean => succeeded(one, "get", "exists", "children")

const guide = "ZooKeeper Programmer's Guide"

/** For each property of the checker: its source, and the responses that could violate it. */
const about: Readonly<Record<string, readonly [source: string, isJudged: (one: Answered) => boolean]>> = {
  "watches-fire-once-and-first": [
    `${guide}, What ZooKeeper Guarantees about Watches`,
    ({ answer }) => answer.f === "watch",
  ],
  "syncs-are-fresh": [
    `${guide}, Consistency Guarantees`,
    (one) =>
      isRead(one) &&
      one.previous !== undefined &&
      succeeded(one.previous, "sync") &&
      one.previous.answer.zxid !== undefined,
  ],
  "sequential-names-are-new": [
    `${guide}, Sequence Nodes`,
    (one) => isWrite(one) && (one.request.operations ?? [one.request]).some(({ sequential }) => sequential),
  ],
  "acknowledged-writes-survive": [`${guide}, Reliability`, (one) => isRead(one) && one.request.final === true],
  "parents-count-their-children": [
    `${guide}, ZooKeeper Stat Structure`,
    ({ answer: { stat } }) => (stat?.cversion ?? stat?.numChildren) !== undefined,
  ],
  "requests-keep-their-order": [
    `${guide}, Sequential Consistency`,
    (one) => one.wasPipelined && (isRead(one) || isWrite(one)),
  ],
  "clients-never-go-back": [`${guide}, Single System Image`, isRead],
  "ephemerals-have-a-session": [
    `${guide}, Ephemeral Nodes`,
    ({ answer }) => (answer.stat?.ephemeralOwner ?? "0x0") !== "0x0",
  ],
  "zxids-tell-the-order": [`${guide}, Time in ZooKeeper`, (one) => isWrite(one) && one.answer.zxid !== undefined],
  "writes-have-one-order": [`${guide}, Consistency Guarantees`, (one) => isRead(one) || isWrite(one)],
}

const rules = propertiesInOrder.map(({ name, says }): [string, StrictRule] => [
  name,
  { name, kind: "guarantee", says: firstSentence(says), source: about[name]?.[0] ?? guide },
])

export const zooKeeperLiveProperties: LiveProperties<ZooKeeperLine> = {
  rules: Object.fromEntries(rules),
  judgesAll: false,
  progress: (operations) => ({ writes: operations.filter(isWrite).length, reads: operations.filter(isRead).length }),
  counts: (operations) =>
    Object.fromEntries(Object.entries(about).map(([name, [, isJudged]]) => [name, operations.filter(isJudged).length])),
}
