import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { generateLibraryTypes } from "../../scripts/library-types/sources.ts"
import { packageRoot } from "../../src/support/package-root.ts"

test("the generated types match the models: npm run generate -- schema", () => {
  for (const [path, text] of generateLibraryTypes())
    expect(readFileSync(join(packageRoot, path), "utf8"), path).toBe(text)
})
