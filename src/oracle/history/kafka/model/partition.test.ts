import { expect, test } from "vitest"
import { altered } from "../../../../../test/helpers/generated/small-kafka/altered.ts"
import { followedByModel } from "../../../../../test/helpers/generated/small-kafka/by-model.ts"
import { newChance } from "../../../../../test/helpers/generated/small-kafka/chance.ts"
import { smallHistory } from "../../../../../test/helpers/generated/small-kafka/history.ts"
import type { Fields } from "../../../../../test/helpers/generated/small-kafka/operations.ts"
import { partitionObserver } from "../observer.ts"

const operation = (request: Fields, response: Fields): readonly Fields[] => [
  { process: 1, type: "invoke", partition: "t-0", ...request },
  { process: 1, type: "ok", ...response },
]

/** Each letter is a record. */
const send = (letters: string, response: Fields, more: Fields = {}) =>
  operation({ f: "produce", values: [...letters], ...more }, response)
const reads = (letters: string, more: Fields = {}, offset = 0) =>
  operation(
    { f: "fetch", offset, ...more },
    { records: [...letters].flatMap((value, at) => (value === "_" ? [] : [[offset + at, value]])) },
  )
const deletes = (response: Fields = {}) => operation({ f: "delete-topic", topic: "t" }, response)
const at = (offset: number): Fields => ({ offset })
const numbered = (sequence: number, epoch = 0, id: number | string = 7): Fields => ({
  producer: { id, epoch },
  sequence,
})
const lost = { type: "info" }
const reject = { type: "fail", error: "TOPIC_AUTHORIZATION_FAILED" }
const once = { acks: 1 }
const final = { final: true }

type Operations = readonly (readonly Fields[])[]

/** What the model says, the operations before, one that is possible after them, and one that is not. */
const cases: readonly (readonly [string, Operations, Operations[0], Operations[0], Record<string, boolean>?])[] = [
  ["an acknowledged batch stays", [send("ab", at(0))], send("c", at(2)), send("c", at(1))],
  ["a batch is written whole", [send("ab", lost), send("c", lost)], reads("cab"), reads("acb")],
  ["a rejected record is not written", [send("a", reject), send("b", lost)], reads("b"), reads("a")],
  ["a replaced leader acknowledges acks=1", [send("a", at(0))], send("b", at(0), once), send("b", at(0))],
  ["acks=1 names the only offset", [send("b", lost), send("a", at(1), once)], reads("b"), reads("a")],
  ["no leader has more than was sent", [send("a", lost)], send("b", at(1), once), send("b", at(2), once)],
  ["acks=1 comes before later requests", [send("a", {}, once), send("b", lost)], reads("ab"), reads("ba")],
  ["acks=all needs no offset", [send("a", {}), send("b", {}), send("c", {})], reads("ab"), reads("ac")],
  [
    "a duplicate was written",
    [send("a", { type: "fail", error: "DUPLICATE_SEQUENCE_NUMBER" }, numbered(0)), send("b", {})],
    reads("ab"),
    reads("b"),
  ],
  ["sequences rise", [send("a", lost, numbered(4)), send("b", lost, numbered(5))], reads("b"), reads("ba")],
  ["no sequence is missing", [send("ab", at(0), numbered(0))], send("c", {}, numbered(2)), send("c", {}, numbered(3))],
  [
    "sequences begin again",
    [send("a", at(0), numbered(2 ** 31 - 1))],
    send("b", {}, numbered(0)),
    send("b", {}, numbered(1)),
  ],
  ["an epoch begins at 0", [send("a", {}, numbered(0))], send("b", {}, numbered(0, 1)), send("b", {}, numbered(1, 1))],
  ["epochs rise", [send("a", {}, numbered(0, 1))], send("b", {}, numbered(0, 2)), send("b", {}, numbered(0, 0))],
  [
    "all bits of a producer id count",
    [send("a", at(0), numbered(0, 0, "9007199254740992"))],
    send("b", at(1), numbered(0, 0, "9007199254740993")),
    send("b", at(1), numbered(0, 0, "9007199254740992")),
  ],
  [
    "an old resend gets its first offset",
    [..."abcdefg"].map((letter, number) => send(letter, at(number), numbered(number))),
    send("a", at(0), numbered(0)),
    send("a", at(7), numbered(0)),
  ],
  [
    "a rejected resend undoes nothing",
    [send("a", at(0), numbered(0)), send("a", reject, numbered(0))],
    reads("a", final),
    reads("", final),
  ],
  [
    "the numbers of a rejected record are free",
    [send("a", reject, numbered(0)), send("b", at(0), numbered(0))],
    reads("b"),
    reads("a"),
  ],
  [
    "a new topic knows no producers",
    [send("a", at(0), numbered(0)), deletes(), send("b", at(0), numbered(0)), reads("b"), reads("a")],
    reads("b", final),
    reads("a", final),
  ],
  ["a rejected deletion excuses nothing", [deletes(reject), send("a", at(0))], send("b", at(1)), send("b", at(0))],
  ["a deletion excuses no earlier loss", [send("a", {}), reads("", final)], reads("a", final), deletes()],
  [
    "others may use the same producer",
    [send("a", at(0), numbered(0))],
    send("b", at(2), numbered(2)),
    send("b", at(2), numbered(3)),
    { otherProducers: true },
  ],
  [
    "a final read without a response shows no loss",
    [reads("", final), send("a", {})],
    operation({ f: "fetch", offset: 0, ...final }, lost),
    reads("", final),
  ],
  ["one final read goes to the end", [send("ab", {}), reads("", final)], reads("b", final, 1), reads("a", final)],
  ["a retry may write twice", [send("a", reject), send("b", {})], reads("aba"), reads("abc"), { retries: true }],
  ["others may write", [send("a", {}), reads("xa")], reads("xay"), reads("y"), { otherProducers: true }],
  ["a gap has no record", [send("ab", at(1))], reads("_ab"), reads("__b"), { gaps: true, compaction: false }],
  [
    "compaction changes no record",
    [send("ab", at(1))],
    reads("__b", final),
    reads("__a"),
    { gaps: true, compaction: true },
  ],
  [
    "a record comes back after the same record",
    [send("a", at(0)), send("b", lost), reads("ab"), send("c", at(0))],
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
