import { expect, test } from "vitest"
import { altered } from "../../../../../test/generated/small-kafka/altered.ts"
import { followedByModel } from "../../../../../test/generated/small-kafka/by-model.ts"
import { newChance } from "../../../../../test/generated/small-kafka/chance.ts"
import { smallHistory } from "../../../../../test/generated/small-kafka/history.ts"
import type { Fields } from "../../../../../test/generated/small-kafka/operations.ts"
import { partitionObserver } from "../observer.ts"

const operation = (request: Fields, answer: Fields): readonly Fields[] => [
  { process: 1, type: "invoke", partition: "t-0", ...request },
  { process: 1, type: "ok", ...answer },
]

/** Each letter is a record. */
const sends = (letters: string, answer: Fields, more: Fields = {}) =>
  operation({ f: "produce", values: [...letters], ...more }, answer)
const reads = (letters: string, more: Fields = {}, offset = 0) =>
  operation(
    { f: "fetch", offset, ...more },
    { records: [...letters].flatMap((value, at) => (value === "_" ? [] : [[offset + at, value]])) },
  )
const deletes = (answer: Fields = {}) => operation({ f: "delete-topic", topic: "t" }, answer)
const at = (offset: number): Fields => ({ offset })
const numbered = (sequence: number, epoch = 0, id: number | string = 7): Fields => ({
  producer: { id, epoch },
  sequence,
})
const lost = { type: "info" }
const refused = { type: "fail", error: "TOPIC_AUTHORIZATION_FAILED" }
const once = { acks: 1 }
const final = { final: true }

type Operations = readonly (readonly Fields[])[]

/** What the model says, the operations before, one that is possible after them, and one that is not. */
const cases: readonly (readonly [string, Operations, Operations[0], Operations[0], Record<string, boolean>?])[] = [
  ["an acknowledged batch stays", [sends("ab", at(0))], sends("c", at(2)), sends("c", at(1))],
  ["a batch is written whole", [sends("ab", lost), sends("c", lost)], reads("cab"), reads("acb")],
  ["a rejected record is not written", [sends("a", refused), sends("b", lost)], reads("b"), reads("a")],
  ["a replaced leader acknowledges acks=1", [sends("a", at(0))], sends("b", at(0), once), sends("b", at(0))],
  ["acks=1 names the only offset", [sends("b", lost), sends("a", at(1), once)], reads("b"), reads("a")],
  ["no leader has more than was sent", [sends("a", lost)], sends("b", at(1), once), sends("b", at(2), once)],
  ["acks=1 comes before later requests", [sends("a", {}, once), sends("b", lost)], reads("ab"), reads("ba")],
  ["acks=all needs no offset", [sends("a", {}), sends("b", {}), sends("c", {})], reads("ab"), reads("ac")],
  [
    "a duplicate was written",
    [sends("a", { type: "fail", error: "DUPLICATE_SEQUENCE_NUMBER" }, numbered(0)), sends("b", {})],
    reads("ab"),
    reads("b"),
  ],
  ["sequences rise", [sends("a", lost, numbered(4)), sends("b", lost, numbered(5))], reads("b"), reads("ba")],
  [
    "no sequence is missing",
    [sends("ab", at(0), numbered(0))],
    sends("c", {}, numbered(2)),
    sends("c", {}, numbered(3)),
  ],
  [
    "sequences begin again",
    [sends("a", at(0), numbered(2 ** 31 - 1))],
    sends("b", {}, numbered(0)),
    sends("b", {}, numbered(1)),
  ],
  [
    "an epoch begins at 0",
    [sends("a", {}, numbered(0))],
    sends("b", {}, numbered(0, 1)),
    sends("b", {}, numbered(1, 1)),
  ],
  ["epochs rise", [sends("a", {}, numbered(0, 1))], sends("b", {}, numbered(0, 2)), sends("b", {}, numbered(0, 0))],
  [
    "all bits of a producer id count",
    [sends("a", at(0), numbered(0, 0, "9007199254740992"))],
    sends("b", at(1), numbered(0, 0, "9007199254740993")),
    sends("b", at(1), numbered(0, 0, "9007199254740992")),
  ],
  [
    "an old resend gets its first offset",
    [..."abcdefg"].map((letter, number) => sends(letter, at(number), numbered(number))),
    sends("a", at(0), numbered(0)),
    sends("a", at(7), numbered(0)),
  ],
  [
    "a rejected resend undoes nothing",
    [sends("a", at(0), numbered(0)), sends("a", refused, numbered(0))],
    reads("a", final),
    reads("", final),
  ],
  [
    "the numbers of a rejected record are free",
    [sends("a", refused, numbered(0)), sends("b", at(0), numbered(0))],
    reads("b"),
    reads("a"),
  ],
  [
    "a new topic knows no producers",
    [sends("a", at(0), numbered(0)), deletes(), sends("b", at(0), numbered(0)), reads("b"), reads("a")],
    reads("b", final),
    reads("a", final),
  ],
  ["a rejected deletion excuses nothing", [deletes(refused), sends("a", at(0))], sends("b", at(1)), sends("b", at(0))],
  ["a deletion excuses no earlier loss", [sends("a", {}), reads("", final)], reads("a", final), deletes()],
  [
    "others may use the same producer",
    [sends("a", at(0), numbered(0))],
    sends("b", at(2), numbered(2)),
    sends("b", at(2), numbered(3)),
    { otherProducers: true },
  ],
  [
    "a final read without a response shows no loss",
    [reads("", final), sends("a", {})],
    operation({ f: "fetch", offset: 0, ...final }, lost),
    reads("", final),
  ],
  ["one final read goes to the end", [sends("ab", {}), reads("", final)], reads("b", final, 1), reads("a", final)],
  ["a retry may write twice", [sends("a", refused), sends("b", {})], reads("aba"), reads("abc"), { retries: true }],
  ["others may write", [sends("a", {}), reads("xa")], reads("xay"), reads("y"), { otherProducers: true }],
  ["a gap has no record", [sends("ab", at(1))], reads("_ab"), reads("__b"), { gaps: true, compaction: false }],
  ["compaction changes no record", [sends("ab", at(1))], reads("__b", final), reads("__a"), { gaps: true }],
  [
    "a record comes back after the same record",
    [sends("a", at(0)), sends("b", lost), reads("ab"), sends("c", at(0))],
    reads("ab"),
    reads("cb"),
    { uncleanElection: true },
  ],
]

for (const [says, before, possible, impossible, config = {}] of cases)
  test(says, () => {
    const verdict = (last: readonly Fields[]) => followedByModel({ config, events: [...before.flat(), ...last] })
    expect([verdict(possible), verdict(impossible)]).toEqual(["explained", "impossible"])
  })

/** Tries every write before every line. */
const eager: typeof partitionObserver = (rules, partition) => ({
  ...partitionObserver(rules, partition),
  hidden: (_, { sent, logs: [log = []] }) =>
    sent.map(({ id }) => ({ action: "Write", choice: { id, log: 0, offset: log.length } })),
})

test("no verdict changes if a write waits until an answer needs it", () => {
  const verdicts = Array.from({ length: 150 }, (_, seed) => newChance(seed))
    .map((chance) => altered(smallHistory(chance), chance))
    .filter(({ config, events }) => Object.keys(config).length === 0 && events.every(({ f }) => f !== "delete-topic"))
    .map((history) => ({ waiting: followedByModel(history), eager: followedByModel(history, eager) }))
  expect(verdicts.filter((one) => one.waiting !== one.eager)).toEqual([])
  expect(verdicts.filter((one) => one.eager === "impossible").length).toBeGreaterThan(15)
})
