import { expect, test } from "vitest"
import { brokenGuarantee, nastyReport, xmlOf } from "../../../test/helpers/test-reports.ts"

/** The name of each case, and the tag within it. */
const outcomes = (xml: string): Record<string, string | undefined> =>
  Object.fromEntries(
    [...xml.matchAll(/<testcase .*? name="(.*?)"(?: \S+")?(?:\/>|>\s*<([\w-]+))/g)].map(([, ...pair]) => pair),
  )

test("each rule is a case, and only a broken guarantee fails", () => {
  const xml = xmlOf({})
  expect(outcomes(xml)).toStrictEqual({
    "records-keep-order": undefined,
    "aborted-stay-hidden": "failure",
    "markers-take-an-offset": "system-out",
    "old-epochs-are-fenced": "skipped",
    "one-leader": "skipped",
  })
  expect(xml).toMatch(/<testsuites [^>]* tests="5" failures="1" errors="0" skipped="2"/)
  expect(xml).toContain('message="not offered: JoinGroup"')
  expect(xml).toMatch(/This server: records \[r1\]\n +Kafka: +records \[\]<\/failure>/)
})

test("a known divergence is skipped", () => {
  const xml = xmlOf({ divergences: [{ ...brokenGuarantee, isKnown: true }] })
  expect(outcomes(xml)["aborted-stay-hidden"]).toBe("skipped")
  expect(xml).not.toContain("<failure")
})

test.each(["undecided", "unreached"] as const)("a test that is %s has an error", (verdict) => {
  expect(outcomes(xmlOf({ verdict, divergences: [] }))[verdict]).toBe("error")
})

/** `test-page.browser.test.ts` also gives it to a real parser. */
test("the text of a server adds no markup, and no character that XML forbids", () => {
  const xml = xmlOf(nastyReport)
  expect(xml.match(/<\/failure>/g)).toHaveLength(1)
  expect(xml).not.toMatch(/<script|\]\]>|&(?!#\d+;)|[^\P{Cc}\n]|[\p{Cs}\uffff]/u)
})
