import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { renderPage } from "../../../src/cli/print/page-text.ts"
import { chaosReportOf } from "../../../test/helpers/chaos/reports.ts"
import { readerOf, textOf } from "../../../test/helpers/page/reading.ts"
import { fileIn } from "../../../test/helpers/toy-io.ts"
import { buildChaosPage } from "../cli/page.ts"
import type { ChaosReport, RunTimeline, ShrunkFailure } from "../types.ts"

const { folder, reading } = readerOf("quorate-chaos-")

const markup = "<img src=x><script>alert(1)</script>"
const instances = Array.from({ length: 10 }, (_, index) => `instance ${index + 1}`)
const chart: RunTimeline = {
  seconds: 100,
  lanes: [...instances, "broker 1", "broker 2", "broker 3", "dependency 127.0.0.1:5432"],
  record: markup,
  entries: [
    ...instances.map((lane, at) => ({
      kind: "life" as const,
      at,
      until: at + 0.9,
      lanes: [lane],
      says: `${lane} starts`,
    })),
    { kind: "record", at: 0.501, lanes: ["broker 2", "instance 1"], says: `instance 1 fetches ${markup}` },
    { kind: "fault", at: 0.502, until: 3, lanes: ["dependency 127.0.0.1:5432"], says: "the dependency is down" },
  ],
  log: [
    { at: 0.1, source: "instance 1", line: "x".repeat(500), isRelevant: false },
    { at: 0.6, source: "instance 1", line: `ERROR ${markup}`, isRelevant: true },
    { at: 0.6, source: "instance 1", line: "\tat save", isRelevant: false },
  ],
}
const failure: ShrunkFailure = {
  property: "at-least-once",
  says: `${markup} is missing`,
  timeline: [markup],
  cause: { kind: "within-guarantee" },
  output: [],
  plan: [],
  shrunkFrom: 0,
  reruns: 3,
  repeats: 3,
  foundAfter: 1,
  chart,
}

function pageOf(parts: Partial<ChaosReport>, failures: readonly ShrunkFailure[] = []): string {
  const report = chaosReportOf(failures, parts)
  return fileIn(
    folder,
    "chaos.html",
    renderPage(buildChaosPage(report, markup, ["replay first", "replay second"]), "chaos"),
  )
}

const visible = (page: Page, selector: string): Promise<string[]> =>
  page.locator(`${selector}:visible`).allTextContents()

test("each failure has its replay command and its log, which the keyboard reaches from the timeline", async () => {
  await reading(pageOf({}, [failure, failure]), async (page) => {
    expect(await visible(page, ".summary .code")).toEqual(["replay first", "replay second"])
    expect(await page.$$("img, script")).toEqual([])
    expect(await visible(page, "#run-1 .log p")).toEqual([`  0.600 instance 1 ERROR ${markup}`])
    await page.press("#run-1 .fault a", "Enter")
    await page.waitForSelector("#run-1 .part:target")
    expect(await visible(page, "#run-1 .log p")).toHaveLength(2)
    await page.keyboard.press("Tab")
    await page.keyboard.press("Enter")
    await page.waitForSelector("#run-1 .fault:target")
    await page.press("#run-1 input", "Space")
    expect(await visible(page, "#run-1 .log p")).toHaveLength(3)
  })
})

test("the record's arrow joins its lanes, and 14 lanes fit a wide and a narrow screen", async () => {
  await reading(pageOf({ doubts: [{ kind: "slow", says: "a stall did not repeat" }], chart }), async (page) => {
    const middleOf = (selector: string) =>
      page.$eval(selector, (one) => (one.getBoundingClientRect().left + one.getBoundingClientRect().right) / 2)
    await page.check("input")
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 800 })
      const from = await middleOf(".lane :text-is('broker 2')")
      const to = await middleOf(".lane :text-is('instance 1')")
      expect(await middleOf(".record circle")).toBeCloseTo(from, 0)
      expect(await middleOf(".arrow line")).toBeCloseTo((from + to) / 2, 0)
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
    }
  })
})

test("a passed check shows what was tested, and what was not", async () => {
  const file = pageOf({
    verdict: "passed",
    checks: { "at-least-once": 1200 },
    outputs: { invoices: 1234 },
    fired: { "lose-response": 2 },
    unfired: { kill: "too few runs", stop: "too few runs" },
    notes: ["one run at a time"],
  })
  await reading(file, async (page) => {
    expect(await textOf(page, "header")).toMatch(/^✓ passed.*one run at a time/)
    expect(await visible(page, "tbody th")).toEqual(["at-least-once", "invoices", "lose-response", "kill, stop"])
    expect(await visible(page, "tbody th + td")).toEqual(["1,200", "1,234", "2", "0"])
    expect(await visible(page, ".warning")).toEqual(["Never injected: too few runs"])
  })
})
