import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { fencedBlocks } from "../helpers/markdown.ts"
import { fileIn, quorate, toyDemonstration, toyRoot } from "../helpers/toy-io.ts"

const page = readFileSync(join(packageRoot, "docs/reference/guarantees.md"), "utf8")
const examples = fencedBlocks(page, "yaml").flatMap(({ text }) => (text.includes("events:") ? text : []))

test("the guarantees have examples", () => {
  expect(examples.length).toBeGreaterThanOrEqual(4)
})

test.each(examples)("an example has the result that its comment names: %s", (text) => {
  const file = fileIn(toyRoot(), "example.yaml", text)
  const { verdict, lost } = JSON.parse(
    quorate(packageRoot, ["replay", file, "--json"], {}, toyDemonstration, systems).out,
  )
  expect([verdict, lost.length > 0]).toEqual([/# (\S+)/.exec(text)?.[1], verdict !== "passed"])
})
