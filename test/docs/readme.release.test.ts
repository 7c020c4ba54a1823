import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { blockIn, proofBlock } from "../../scripts/readme-blocks.ts"
import { packageRoot } from "../../src/support/package-root.ts"

test("the README shows the proof of three brokers as it is printed (npm run generate -- readme proof)", () => {
  const { name, page, text } = proofBlock()
  expect(blockIn(readFileSync(join(packageRoot, page), "utf8"), name)).toBe(text)
})
