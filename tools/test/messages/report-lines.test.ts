import { stripVTControlCharacters } from "node:util"
import { expect, test } from "vitest"
import { formatBuild } from "../../../src/support/build-id.ts"
import {
  brokenGuarantee,
  difference,
  nastyReport,
  type ReportChanges,
  reportWith,
} from "../../../test/helpers/test-reports.ts"
import { colours } from "../../../test/helpers/toy-io.ts"
import { formatReport } from "./report-lines.ts"
import type { TestReportView } from "./sentences.ts"
import { plainStyle, type ReportStyle } from "./style.ts"

const printed = (
  changes: ReportChanges,
  style: Partial<ReportStyle> = {},
  options: Partial<TestReportView> = {},
): string => formatReport({ report: reportWith(changes), ...options }, { ...plainStyle, ...style }).join("\n")

test("a report has the verdict, the features, what was not checked, and broken guarantees before conventions", () => {
  expect(printed({}, { width: 80 })).toBe(`✗ violated: kafka://localhost:9092 violates 1 guarantee and 1 convention
  Checked 3 of 5 rules on 1 broker: seed 1, ${formatBuild()}, 400 runs, 12,345
  requests, 21 s

  Feature       Result          Rules  Checks
  fetch         ✓ passed       1 of 1   2,000
  transactions  ✗ diverges     2 of 3      52  1 guarantee, 1 convention
  groups        – not offered  0 of 1       0  lacks JoinGroup

  Never checked: old-epochs-are-fenced
  API versions: used 5 of the 9 offered for 2 APIs. Not used: Produce v3–5,8

✗ aborted-stay-hidden (transactions, guarantee)
  A consumer with read_committed gets no aborted record.
  Source: KIP-98

    1. produce r1 to partition 0 in a transaction [Produce v9] → offset 0
    2. abort [EndTxn v3] → ok
    3. fetch partition 0 from offset 0 with read_committed [Fetch v12]
       This server: records [r1]
       Kafka:       records []

≠ markers-take-an-offset (transactions, as Kafka does it)
  The end of a transaction takes one offset.
  Source: KIP-98

    1. list the latest offset
       This server: offset 1
       Kafka:       offset 2
  Intermittent: 1 of 3 repeats reproduced it.

✗ violated: kafka://localhost:9092 violates 1 guarantee and 1 convention`)
})

test.each([50, 80, 120])("lines fit %i columns, and colours change no text", (width) => {
  const text = printed({}, { width, isVerbose: true })
  expect(text.split("\n").filter((line) => line.length > width)).toEqual([])
  const coloured = printed({}, { width, isVerbose: true, paint: colours })
  expect(coloured).not.toBe(text)
  expect(stripVTControlCharacters(coloured)).toBe(text)
})

test("a known divergence takes one line, and one that did not show is named", () => {
  const divergences = [{ ...brokenGuarantee, isKnown: true }, difference]
  const text = printed({ divergences, notSeen: ["one-leader"] })
  expect(text).toMatch(/^✓ passed: \S+ violates no guarantee and 1 convention apart from 1 known divergence\n/)
  expect(text).toMatch(/≠ diverges .* 1 convention, 1 known\n/)
  expect(text).toContain("\n  Known, but not seen: one-leader\n")
  expect(text).toMatch(/\n\n≠ known: aborted-stay-hidden \(transactions\)$/)
  expect(text).not.toContain("read_committed")
})

test("a pass has no ✗ and no ?, even in the list of rules", () => {
  const text = printed({ divergences: [{ ...brokenGuarantee, isKnown: true }] }, { isVerbose: true })
  expect(text).toContain("≠ aborted-stay-hidden")
  expect(text).not.toMatch(/[✗?]/)
})

test("a test that stopped says why, and names what it has left behind", () => {
  const text = printed({ stoppedBy: "server", divergences: [], leftovers: ["quorate-test-1"] })
  expect(text).toMatch(/^\? undecided: \S+ violates no rule so far, but the test did not finish\n/)
  expect(text).toContain("It may have crashed.")
  expect(text).toContain("Could not be removed from the server: quorate-test-1")
})

test("--verbose gives the count of each rule, and all requests of a long case", () => {
  const lines = Array.from({ length: 20 }, (_, at) => ({ request: `request ${at + 1}`, answer: "ok" }))
  const divergences = [{ ...brokenGuarantee, lines }]
  expect(printed({ divergences })).toContain("8 earlier requests, which --verbose lists\n    9. request 9 → ok\n")
  const verbose = printed({ divergences }, { isVerbose: true })
  expect(verbose).toContain("    1. request 1 → ok\n")
  expect(verbose).toMatch(/\n +40 +7 {2}✗ aborted-stay-hidden\n/)
})

test("features that were neither chosen nor checked have no row, and a replay lists no unchecked rules", () => {
  const chosen = printed({}, {}, { features: ["fetch"] })
  expect(chosen).toContain("  transactions ")
  expect(chosen).not.toMatch(/groups|Never checked/)
  const replayed = printed({ runs: 2, notSeen: ["one-leader"] }, {}, { replay: [] })
  expect(replayed).toMatch(/2 saved cases.*Not reproduced: one-leader/s)
  expect(replayed).not.toMatch(/seed|Never checked|API versions/)
})

test("no text of a server reaches the terminal as a control character", () => {
  expect(printed(nastyReport).replaceAll("\n", "")).not.toMatch(/[\p{Cc}\p{Bidi_Control}]/u)
})
