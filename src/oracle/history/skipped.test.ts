import { describe, expect, test } from "vitest"
import { does, fetched, final, wrote } from "../../../test/helpers/histories/kafka-lines.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { historyInFile } from "./history-file.ts"
import { judgeHistory } from "./judge-history.ts"
import { type History, historyOf } from "./read/history.ts"

/** The verdict, or for an undecided history its first doubt. */
function outcomeOf(history: History): string {
  const { verdict, doubts } = judgeHistory(history)
  return verdict === "undecided" ? `${doubts[0]?.says}` : verdict
}

const table = (system: string, rows: readonly (readonly [string, readonly object[], string])[]): void =>
  test.each(rows)("%s", (_, lines, says) => {
    expect(outcomeOf(historyOf([{ format: "quorate-history/1", system }, ...lines]))).toContain(says)
  })

describe("registers", () => {
  const write = (key: string, value: number) => does("ann", "write", { key, value })
  const read = (key: string, value: number) => does("ann", "read", { key, value })
  const other = (f: string, fields: object = {}) => does("bob", f, { key: "a", ...fields })
  const asked = { process: "bob", type: "invoke", f: "incr", key: "a" }
  const named = "incr in line 3 was skipped, and may explain the impossible response in line 4"
  table("register", [
    ["a skipped write", [write("a", 1), other("incr"), read("a", 2)], named],
    ["one without a key", [write("a", 1), does("bob", "incr"), read("a", 2)], named],
    ["one that names a second key", [write("b", 1), other("incr", { also: "b" }), read("b", 2)], named],
    ["one that has timed out", [write("a", 1), other("incr", { type: "fail", error: "timeout" }), read("a", 2)], named],
    ["one that is still open", [asked, write("a", 1), read("a", 2)], "incr in line 2"],
    ["one that has failed", [write("a", 1), other("incr", { type: "fail" }), read("a", 2)], "violated"],
    ["one that came later", [write("a", 1), read("a", 2), other("incr")], "violated"],
    ["one that was overwritten", [other("incr"), write("a", 1), read("a", 2)], "violated"],
    ["one of another key", [write("b", 1), other("incr"), read("b", 2)], "violated"],
    ["a later violation", [write("a", 1), other("incr"), read("a", 2), read("a", 3)], "violated"],
    ["a skipped read", [write("a", 1), other("get-size"), read("a", 2)], "violated"],
    ["a read that also writes", [write("a", 1), other("getAndIncr"), read("a", 2)], "getAndIncr in line 3"],
    [
      "a write that is open across it",
      [{ ...write("a", 5), process: "cy", type: "invoke" }, other("incr"), does("cy", "write"), read("a", 6)],
      "incr in line 3",
    ],
  ])
})

describe("Kafka", () => {
  const [written, empty] = [wrote("ann", "a", 0), fetched("", final)]
  const truncate = (fields: object = {}) => does("admin", "truncate", { ...fields })
  const inOther = { partition: "u-0" }
  table("kafka", [
    ["a skipped operation", [written, truncate(), empty], "truncate in line 3 was skipped"],
    ["one of the topic", [written, truncate({ topic: "t" }), empty], "truncate in line 3"],
    ["one of another partition", [written, truncate(inOther), empty], "violated"],
    ["one that came later", [written, empty, truncate()], "violated"],
    ["one that changes nothing", [written, does("admin", "describe-cluster"), empty], "violated"],
    [
      "a later loss in another partition",
      [written, truncate({ topic: "t" }), empty, { ...written, ...inOther }, { ...empty, ...inOther }],
      "violated",
    ],
  ])
})

describe("ZooKeeper", () => {
  const created = does("ann", "create", { path: "/a", value: "x" })
  const gone = does("ann", "exists", { path: "/a", exists: false })
  const remove = (path: string) => does("ann", "remove-tree", { path })
  table("zookeeper", [
    ["a skipped write", [created, remove("/a"), gone], "remove-tree in line 3 was skipped"],
    ["one of the parent", [created, remove("/"), gone], "remove-tree in line 3"],
    ["one of another node", [created, remove("/b"), gone], "violated"],
    ["a skipped read", [created, does("ann", "getEphemerals", { path: "/a" }), gone], "violated"],
  ])
})

describe("Jepsen", () => {
  const op = (f: string, asked: string, answer = asked, process = "0") =>
    `{:process ${process} :type :invoke :f :${f} :value ${asked}}\n{:process ${process} :type :ok :f :${f} :value ${answer}}\n`
  const write = op("write", '["a" 1]')
  const read = (value: string) => op("read", '["a" nil]', `["a" ${value}]`)
  const send = op("send", "[[:send 1 5]]", "[[:send 1 [0 5]]]")
  const poll = op("poll", "[[:poll]]", "[[:poll {1 [[0 6]]}]]")
  test.each([
    ["[key old new] is read", [write, op("cas", '["a" 1 2]'), read("2")], "passed"],
    ["and checked", [write, op("cas", '["a" 3 2]'), read("2")], "violated"],
    ["a delete", [write, op("delete", '["a" nil]'), read("nil")], "delete in line 3 was skipped"],
    ["a delete of another key", [write, op("delete", '["b" nil]'), read("nil")], "violated"],
    ["a process without a number", [write, op("write", '["a" 2]', '["a" 2]', ":setup"), read("2")], "write in line 3"],
    [
      "an operation on a queue",
      [send, op("rewrite", "1"), poll],
      "rewrite in line 3 was skipped, and may explain the impossible response in line 6",
    ],
    ["a later one", [send, poll, op("rewrite", "1")], "violated"],
  ])("%s", (_, operations, says) => {
    expect(outcomeOf(historyInFile(temporaryFile("history.edn", operations.join(""))))).toContain(says)
  })
})
