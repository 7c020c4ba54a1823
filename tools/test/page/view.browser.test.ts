import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { readerOf, textOf } from "../../../test/helpers/page/reading.ts"
import {
  brokenGuarantee,
  difference,
  htmlOf,
  nastyReport,
  reportWith,
  xmlOf,
} from "../../../test/helpers/test-reports.ts"
import { fileIn } from "../../../test/helpers/toy-io.ts"
import type { TestReport } from "../report.ts"

const { folder, reading } = readerOf("quorate-live-")

const pageOf = (report: TestReport): string => fileIn(folder, "test.html", htmlOf(report))

test("the page shows new divergences, folds known ones, and counts each rule", async () => {
  const file = pageOf(reportWith({ divergences: [{ ...difference, isKnown: true }, brokenGuarantee] }))
  expect(readFileSync(file, "utf8")).not.toContain("<script")
  await reading(file, async (page) => {
    expect(await textOf(page, "h1")).toBe("kafka://localhost:9092 violates 1 guarantee apart from 1 known divergence")
    expect(await page.$$eval(".card dl", (all) => all.map((one) => one.checkVisibility()))).toEqual([true, false])
    expect(await textOf(page, ".card dl")).toBe("This serverrecords [r1]Kafkarecords []")
    await page.click("a:text('transactions')")
    expect(await textOf(page, ":target tbody td:last-child")).toBe("40, 7 wrong")
  })
})

test("the text of a server stays text, in the page and in JUnit XML", async () => {
  await reading(pageOf(nastyReport), async (page) => {
    expect(await textOf(page, ".card dd")).toContain('<script>alert("&")</script>')
    const failure = await page.evaluate(
      (xml) => new DOMParser().parseFromString(xml, "text/xml").querySelector("parsererror, failure")?.textContent,
      xmlOf(nastyReport),
    )
    expect(failure).toMatch(/^✗ aborted-stay-hidden.*<\/failure>]]><script>/s)
  })
})
