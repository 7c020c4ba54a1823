import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { blockIn, searchBlocks } from "../../scripts/readme-blocks.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { maskTimes } from "../helpers/samples/excerpt.ts"

test("the pages show what the commands and the examples print (npm run generate -- readme)", async () => {
  for (const { name, page, text } of await searchBlocks()) {
    const shown = blockIn(readFileSync(join(packageRoot, page), "utf8"), name) ?? ""
    expect([name, maskTimes(shown)]).toEqual([name, maskTimes(text)])
  }
})
