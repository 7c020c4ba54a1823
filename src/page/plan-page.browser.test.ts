import { join } from "node:path"
import { beforeAll, expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { readerOf, textOf } from "../../test/helpers/page/reading.ts"
import { expectInView, expectLegible, windows } from "../../test/helpers/page/view.ts"
import { quorateLive } from "../../test/helpers/toy-io.ts"
import { packageRoot } from "../support/package-root.ts"

const { folder, reading } = readerOf("quorate-plan-")
const file = join(folder, "plan.html")
beforeAll(() =>
  quorateLive(packageRoot, ["check", join(packageRoot, "examples/plan.yaml"), "--html", file], {}, systems),
)

test.each(windows)("at $width pixels, a cell opens its run", async (window) => {
  await reading(file, window, async (page) => {
    await expectInView(page.locator(".verdict.bad", { hasText: "step 2 (restart 2) is the first unsafe step" }))
    await expectLegible(page)
    expect(await textOf(page, ".advice pre")).toContain("- wait until in-sync")
    expect(await textOf(page, "th.bad")).toBe("✗ 2. restart 2")
    await page
      .locator("tr", { hasText: "1. restart 1" })
      .getByRole("button", { name: "writes stop (2 or 3)" })
      .first()
      .click()
    await expectInView(page.locator(".failure-view h2", { hasText: "crash 2 at step 1 (restart 1), for orders-0" }))
    await page.keyboard.press("End")
    expect(await textOf(page, ".failure-view .details")).toContain("crash 2")
  })
})
