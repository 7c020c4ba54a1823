import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { quorate, toyDemonstration } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

test("random runs that passed name the search that proves it, where there are few states", () => {
  const passed = (file: string, ...more: readonly string[]) =>
    quorate(packageRoot, ["check", file, "--runs", "60", ...more], {}, toyDemonstration, systems).out
  const few = passed(
    join(packageRoot, "spec/reports/broker-gone-for-good.yaml"),
    "--engine",
    "random",
    "--property",
    "partitions-are-led",
  )
  expect(few).toMatch(/^Prove it: .*--engine exhaustive --property partitions-are-led$/m)
  expect(passed("default", "--property", "epochs-never-fall")).not.toContain("Prove it")
})
