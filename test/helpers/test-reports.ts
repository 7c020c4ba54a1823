import { formatJunit } from "../../src/cli/print/junit-report.ts"
import { renderPage } from "../../src/cli/print/page-text.ts"
import type { Report } from "../../src/report/report.ts"
import type { StrictRule } from "../../tools/strict/core/rule.ts"
import { toJunitInput } from "../../tools/test/cli/junit.ts"
import { createTestPage } from "../../tools/test/cli/page.ts"
import type { Divergence, TestReport } from "../../tools/test/report.ts"
import { decideTest, type PhaseResults } from "../../tools/test/verdict.ts"

const rule = (name: string, kind: StrictRule["kind"], says: string): StrictRule => ({
  name,
  kind,
  says,
  source: "KIP-98",
})

const hidden = rule("aborted-stay-hidden", "guarantee", "A consumer with read_committed gets no aborted record")
const marker = rule("markers-take-an-offset", "convention", "The end of a transaction takes one offset")
const fenced = rule("old-epochs-are-fenced", "guarantee", "An older epoch cannot write")
const inOrder = rule("records-keep-order", "guarantee", "Records come in the order in which they were written")

export const brokenGuarantee: Divergence = {
  id: hidden.name,
  rule: hidden,
  feature: "transactions",
  lines: [
    { request: "produce r1 to partition 0 in a transaction", answer: "offset 0", via: "Produce v9" },
    { request: "abort", answer: "ok", via: "EndTxn v3" },
    { request: "fetch partition 0 from offset 0 with read_committed", answer: "records [r1]", via: "Fetch v12" },
  ],
  expected: "records []",
  calls: [{ command: "abort", age: 0 }],
  repeats: { tries: 3, shown: 3 },
  isKnown: false,
}

export const difference: Divergence = {
  id: marker.name,
  rule: marker,
  feature: "transactions",
  lines: [{ request: "list the latest offset", answer: "offset 1" }],
  expected: "offset 2",
  calls: [{ command: "commit", age: 1 }],
  repeats: { tries: 3, shown: 1 },
  isKnown: false,
}

/** A test of a live server, with a feature of each status but `not checked`. */
const someTest: PhaseResults & Omit<TestReport, keyof Report> = {
  system: "kafka",
  url: "kafka://localhost:9092",
  server: "1 broker",
  seed: 1,
  runs: 400,
  requests: 12_345,
  seconds: 21.4,
  features: [
    { name: "fetch", status: "passed", rules: [{ ...inOrder, checks: 2000, failures: 0 }] },
    {
      name: "transactions",
      status: "diverges",
      rules: [
        { ...hidden, checks: 40, failures: 7 },
        { ...marker, checks: 12, failures: 12 },
        { ...fenced, checks: 0, failures: 0 },
      ],
    },
    {
      name: "groups",
      status: "not offered",
      reason: "JoinGroup",
      rules: [{ ...rule("one-leader", "guarantee", "A group has one leader"), checks: 0, failures: 0 }],
    },
  ],
  divergences: [difference, brokenGuarantee],
  versions: [
    { api: "Produce", offered: [3, 9], used: [6, 7, 9] },
    { api: "EndTxn", offered: [0, 1], used: [0, 1] },
  ],
  notSeen: [],
  leftovers: [],
}

export type ReportChanges = Partial<PhaseResults & TestReport>

export function reportWith(changes: ReportChanges): TestReport {
  const { divergences, ...rest } = { ...someTest, ...changes }
  return { ...decideTest({ ...rest, divergences }, []), ...rest }
}

export const htmlOf = (report: TestReport): string => renderPage(createTestPage({ report }), "test")

export const xmlOf = (changes: ReportChanges): string =>
  formatJunit("quorate test", [toJunitInput({ report: reportWith(changes) })])

/** What a server may send to break out of XML, HTML, YAML or a terminal. */
export const nastyText = '</failure>]]><script>alert("&")</script>\n- id: x\r\u001b[2J\u0000\u0085\ud800\uffff\u202e'

export const nastyReport = reportWith({
  divergences: [{ ...brokenGuarantee, lines: [{ request: nastyText, answer: nastyText }], expected: nastyText }],
  leftovers: [nastyText],
})
