import { writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { readerOf, textOf } from "../../test/helpers/page/reading.ts"
import { quorate } from "../../test/helpers/toy-io.ts"
import { packageRoot } from "../support/package-root.ts"

const { folder, reading } = readerOf("quorate-page-")

/** Writes the page of a trace with the command line. */
function pageOf(trace: string): string {
  const file = join(folder, `${trace.replaceAll(/\W/g, "-")}.html`)
  const { err } = quorate(packageRoot, ["replay", trace, "--html", file], {}, undefined, systems)
  expect(err).toBe(`Page: ${file}`)
  return file
}

test.each([
  ["KIP-101", 8],
  ["ZOOKEEPER-2845", 8],
  ["ZAB-1", 21],
  ["KAFKA-18991", 14],
  ["returning-key", 8],
])("the page of %s is stepped through by keys, from disk and without an error", async (trace, steps) => {
  await reading(pageOf(trace), async (page) => {
    for (let step = 1; step <= steps; step += 1) {
      await page.keyboard.press("ArrowRight")
      await page.waitForSelector(`#step-${step}.selected`)
      expect(await textOf(page, ".details h2")).toMatch(new RegExp(`^Step ${step}: `))
    }
    await page.keyboard.press("Home")
    await page.waitForSelector("#step-0.selected")
  })
})

test("a click on a step shows all that it changed", async () => {
  await reading(pageOf("KIP-101"), async (page) => {
    await page.click("#step-4 .caption")
    await page.waitForSelector("#step-4.selected")
    expect(await textOf(page, ".details .changes")).toContain("replicas.1/orders-0.log")
  })
})

test("a late message is drawn in every step from its sending to its arrival", async () => {
  await reading(pageOf("ZOOKEEPER-417"), async (page) => {
    const rows = await page.$$eval(".step:has(.waiting line)", (steps) => steps.map(({ id }) => id))
    expect(rows).toEqual([2, 3, 4, 5, 6, 7, 8, 9, 10].map((number) => `step-${number}`))
    expect(await textOf(page, "#step-10 .arrow.late")).toBe("REQUEST of step 2")
  })
})

const buttonWith = (page: Page, text: string) => page.getByRole("button", { name: text })

/** A step that could happen and is not the next one of the trace. */
const otherChoice = ".choices li button:not(:has(.next))"

test.each(["KIP-101", "traces/kraft/acknowledged-records-survive.yaml", "ZOOKEEPER-2845", "ZAB-1"])(
  "the page of %s runs the model: it shows what else could happen, and takes it",
  async (trace) => {
    await reading(pageOf(trace), async (page) => {
      await page.keyboard.press("ArrowRight")
      await page.waitForSelector("#step-1.selected")
      await buttonWith(page, "What else could happen?").click()
      await page.waitForSelector(otherChoice)
      const says = await textOf(page, `${otherChoice} .says`)
      await page.click(otherChoice)
      await page.waitForSelector("#step-2.selected")
      expect(await textOf(page, "#step-2 .says")).toBe(says)
      expect(await textOf(page, "header")).toMatch(/^Your own run/)
      await buttonWith(page, "the system continues on its own").click()
      await page.waitForSelector("li.heading")
      await buttonWith(page, "Back to the trace").click()
      await page.waitForSelector("#step-0.selected")
      expect(await textOf(page, "header")).toContain("violated")
    })
  },
)

test("a run of the reader's own can be saved, and replayed", async () => {
  const file = join(folder, "in-sync-replicas-hold-acknowledged-records.yaml")
  await reading(pageOf("KIP-101"), async (page) => {
    await buttonWith(page, "What else could happen?").click()
    await page.click(otherChoice)
    const [download] = await Promise.all([page.waitForEvent("download"), buttonWith(page, "Save as a trace").click()])
    await download.saveAs(join(folder, download.suggestedFilename()))
  })
  const { code, out } = quorate(packageRoot, ["replay", file], {}, undefined, systems)
  expect([code, out]).toEqual([0, expect.stringContaining("1 step ran as recorded")])
})

/** Writes the page of an incident with these events. */
function pageOfEvents(name: string, events: readonly string[]): string {
  const file = join(folder, `${name}.yaml`)
  const config = { kafka: { brokers: 2, "default.replication.factor": 2, "min.insync.replicas": 1 } }
  writeFileSync(file, JSON.stringify({ model: "kraft", config, events }))
  return pageOf(file)
}

/** Waits until the selected step is in the window. */
const seeSelectedStep = (page: Page) =>
  page.waitForFunction(`document.querySelector(".step.selected").getBoundingClientRect().bottom <= innerHeight`)

test("the page of an incident opens at the violation, under its event, and has the later steps too", async () => {
  const events = ["crash 2", "write", "crash 1", "restart 2", "elect-unclean", "restart 1"]
  await reading(pageOfEvents("unclean", events), async (page) => {
    const [, step, all] = /is violated at step (\d+) of (\d+)/.exec(await textOf(page, "header")) ?? []
    expect(await textOf(page, ".position")).toBe(`Step ${step} of ${all}`)
    await seeSelectedStep(page)
    expect(await textOf(page, ".step.selected .mark")).toBe("✗")
    expect(await textOf(page, ".details .event-name")).toBe("Event 5: elect-unclean")
    expect(await textOf(page, `.event:has(~ #step-${all}):is(#step-${step} ~ *)`)).toBe("Event 6: restart 1")
    expect(await page.$$(".heading.event")).toHaveLength(events.length)
    for (const part of ["header", ".details"]) expect(await textOf(page, `${part} .lost`)).toMatch(/^Lost: r1 /)
  })
})

test("the page of a loss that violates no property opens at that loss, and fails", async () => {
  await reading(pageOfEvents("disks", ["write", "crash 1", "crash 2", "lose-disk 1", "lose-disk 2"]), async (page) => {
    expect(await textOf(page, ".step.selected .caption")).toMatch(/^\d+!.*r1 is lost$/)
    await seeSelectedStep(page)
    expect(await textOf(page, "header .verdict.bad")).toBe("✗ violated")
  })
})

test("a history has a lane for each client, and the answers that contradict each other", async () => {
  const file = join(folder, "history.html")
  const { code } = quorate(packageRoot, ["judge", join(packageRoot, "examples/lost-record.ndjson"), "--html", file])
  expect(code).toBe(1)
  await reading(file, async (page) => {
    expect(await textOf(page, "thead")).toBe("Lineclient annclient bobNotes")
    expect(await textOf(page, ".operation.impossible")).toMatch(/^✗ Impossible response\. reads orders-0/)
    await page.keyboard.press("ArrowRight")
    await page.waitForSelector("#bar-4.meant.selected")
    await page.keyboard.press("ArrowRight")
    await page.waitForSelector("#bar-13.impossible.selected")
  })
})

test("nothing in a history becomes markup or a script", async () => {
  const value = `</script><img src=x onerror=alert(1)><script>alert(2)</script>`
  const lines = [
    { format: "quorate-history/1", system: "kafka", config: {} },
    { process: value, type: "invoke", f: "produce", partition: "orders-0", acks: "all", value },
    { process: value, type: "ok", f: "produce", offset: 0 },
    { type: "note", text: value },
  ]
  const history = join(folder, "hostile.ndjson")
  const file = join(folder, "hostile.html")
  writeFileSync(history, lines.map((line) => JSON.stringify(line)).join("\n"))
  // Nobody reads the record, so the verdict is undecided.
  expect(quorate(packageRoot, ["judge", history, "--html", file]).code).toBe(2)
  await reading(file, async (page) => {
    expect(await textOf(page, ".operation")).toContain(value)
    expect(await textOf(page, "td.remark:not(:empty)")).toBe(value)
    expect(await page.$$("img")).toEqual([])
  })
})

test("the lanes are legible at 1280 pixels: no text is cut or covers another one", async () => {
  await reading(pageOf("KAFKA-18991"), async (page) => {
    const overflowing = await page.$$eval(".lane, .state, .caption, .facts", (elements) =>
      elements.filter((element) => element.scrollWidth > element.clientWidth + 1).map(({ textContent }) => textContent),
    )
    expect(overflowing).toEqual([])
    const sizes = await page.$$eval(".state, .arrow text", (elements) =>
      elements.map((element) => Number.parseFloat(getComputedStyle(element).fontSize)),
    )
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(12)
  })
})

test.each(["KIP-101", "KAFKA-13091", "ZAB-1"])("no text leaves the image of %s", async (trace) => {
  const file = join(folder, `${trace}.svg`)
  writeFileSync(file, quorate(packageRoot, ["replay", trace, "--svg"], {}, undefined, systems).out)
  await reading(file, async (page) => {
    const edges = await page.$$eval("svg, text", (all) => all.map((one) => one.getBoundingClientRect().right))
    expect(edges.length).toBeGreaterThan(20)
    expect(Math.max(...edges)).toBe(edges[0])
  })
})
