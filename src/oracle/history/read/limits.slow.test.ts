import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { gzipSync } from "node:zlib"
import { afterAll, expect, test } from "vitest"
import { historyInFile } from "../history-file.ts"
import { judgeHistory } from "../judge-history.ts"
import { readEventList } from "./event-list.ts"
import { decompress } from "./gunzip.ts"
import { historyOf } from "./history.ts"
import { json, parseLine } from "./json.ts"
import { spool } from "./spool.ts"
import { splitLines } from "./text-window.ts"

const folder = mkdtempSync(join(tmpdir(), "quorate-history-"))
afterAll(() => rmSync(folder, { recursive: true }))

function inFile(content: string | Uint8Array, shouldStop = () => false) {
  writeFileSync(join(folder, "h"), content)
  return historyInFile(join(folder, "h"), { shouldStop })
}

const header = '{"format":"quorate-history/1","system":"kafka"}\n'
const sent = (value: string) =>
  `{"process":1,"type":"ok","f":"produce","partition":"t-0","value":${value},"offset":0}\n`
const read = (records: string) =>
  `{"process":2,"type":"invoke","f":"fetch","partition":"t-0","offset":0}\n{"process":2,"type":"ok","records":[${records}]}\n`
const wrong = header + sent("1") + read("[0,2]")
const deep = "[".repeat(20_000) + "]".repeat(20_000)

test.each<[string, string | Uint8Array, string]>([
  ["a deep value", header + sent(deep), "h:2: expected one JSON object per line: found more than 500 levels"],
  ["a deep field that is ignored", `${header}{"type":"note","a":${deep}}`, "more than 500 levels"],
  ["a deep list of events", deep, "more than 500 levels"],
  ["too many maps", header + sent(`[${"{},".repeat(500_000)}1]`), "more than 500,000 maps and keys"],
  ["blanks without end", header + `${" ".repeat(999)}\n`.repeat(1001), "more than 1,000,000 blanks in a row"],
  [
    "another encoding",
    Buffer.from(header + sent("1") + sent('"é"'), "latin1"),
    "h:3: expected one JSON object per line",
  ],
  ["a list without a comma", `[${header}${sent("1")}]`, "a comma is missing (at event 2)"],
  ["a wrong record", header + read(`${"[0,1],".repeat(9)}[-1,1]`), "h:3: records.9.0: expected a whole number"],
])("refuses %s", (_, content, says) => expect(() => judgeHistory(inFile(content))).toThrow(says))

test("of many wrong records only the first are named", () => {
  expect(() => judgeHistory(inFile(header + read(`${"1,".repeat(200_000)}1`)))).toThrow(/records\.4: [^;]*$/)
})

test("an archive that only repeats itself is refused before its end", () => {
  const part = gzipSync(Buffer.alloc(2 ** 20, "x"))
  const pieces = decompress([Buffer.concat(Array.from({ length: 8192 }, () => part))], "h")
  expect(() => {
    for (const _ of pieces);
  }).toThrow("h: it expands to over 200 times its size")
})

test("archives may follow each other, wherever a piece ends", () => {
  const bytes = Buffer.concat([gzipSync("one "), gzipSync("two"), Buffer.alloc(3)])
  for (let at = 2; at < bytes.length; at += 1)
    expect(Buffer.concat([...decompress([bytes.subarray(0, at), bytes.subarray(at)], "h")]).toString()).toBe("one two")
})

test("nobody is blamed for an archive with a wrong checksum", () => {
  const bytes = gzipSync(wrong + '{"type":"note"}\n'.repeat(5000))
  expect(judgeHistory(inFile(bytes)).verdict).toBe("violated")
  bytes.writeUInt32LE(0, bytes.length - 8)
  expect(() => judgeHistory(inFile(bytes))).toThrow("it is damaged")
})

test.each(["no JSON\n{}\n", '{"type":"ok"}\n'])("a violation stays one before the line %j", (line) => {
  expect(judgeHistory(inFile(wrong + line))).toMatchObject({ verdict: "violated", violation: { line: 4 } })
})

test("a list and lines are the same, wherever a piece ends", () => {
  const events = [{ a: '],"\\' }, { b: [1, { c: 2 }] }]
  expect([...readEventList(JSON.stringify(events, null, 1), "h", json)].map(({ data }) => data)).toEqual(events)
  expect([...splitLines("ab\n\ncd")]).toEqual(["ab", "", "cd"])
})

test("a character and the end of a line may be split between two pieces of a file", () => {
  const start = '{"type":"note","text":"'
  const note = (length: number, end: string) => `${start}${"x".repeat(length - start.length)}${end}"}\r\n`
  for (const [before, end] of [
    [1, "€"],
    [3, ""],
  ] as const) {
    const events = [...inFile(`${header}${note(2 ** 16 - header.length - before, end)}{}`).events()]
    expect(events.slice(1)).toMatchObject([{ data: { text: expect.stringMatching(`x${end}$`) } }, { number: 3 }])
  }
})

test("whole numbers beyond 2^53 are not rounded", () => {
  const line =
    '{"a":9007199254740993,"b":[-9007199254740993,9007199254740991,0.12345678901234567],"c":": 9007199254740993"}'
  expect(parseLine(line)).toEqual({
    a: "9007199254740993",
    b: ["-9007199254740993", 2 ** 53 - 1, expect.closeTo(0.123)],
    c: ": 9007199254740993",
  })
  const verdictOn = (shown: string) =>
    judgeHistory(inFile(header + sent("9007199254740993") + read(`[0,${shown}]`))).verdict
  expect(["9007199254740993", "9007199254740992"].map(verdictOn)).toEqual(["passed", "violated"])
})

test("a tombstone matches its record", () => {
  const verdictOn = (shown: string) => judgeHistory(inFile(header + sent("null") + read(`[0,${shown}]`))).verdict
  expect(["null", "1"].map(verdictOn)).toEqual(["passed", "violated"])
})

test("lines that are not wanted are not parsed", () => {
  expect([...historyOf(["{}", "wrong", '{"a":1}']).events((number) => number === 3)]).toEqual([
    { data: { a: 1 }, number: 3 },
  ])
})

test("a long pipe can be read twice", () => {
  const pieces = Array.from({ length: 20 }, (_, at) => Buffer.alloc(2 ** 20 + at, at))
  const again = spool(pieces.values())
  const isSame = () => [...again()].map((bytes, at) => pieces[at]?.equals(bytes))
  expect([isSame(), isSame()].flat()).toEqual(Array(40).fill(true))
})

test("reading can be stopped, also that of Jepsen's files", () => {
  const history = inFile("{:process 0 :type :invoke :f :read :value nil}", () => true)
  expect(judgeHistory(history)).toMatchObject({ verdict: "undecided", stoppedAt: 0 })
})
