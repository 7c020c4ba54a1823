import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { binaryFile, compileKernel } from "../../scripts/compile-kernel.ts"

test("the kernel that is shipped was compiled from the present sources; otherwise run `npm run generate -- kernel`", () => {
  expect(readFileSync(binaryFile, "utf8") === compileKernel()).toBe(true)
})
