// Vitest writes a missing transcript unless CI is set, and never notices one that no test uses any more.

import { posix } from "node:path"
import { expect, test } from "vitest"
import { projectFiles } from "../helpers/project-files.ts"

test("each transcript that a test names exists, and there is no other", () => {
  const files = ["src", "tools", "test"].flatMap((folder) => projectFiles(folder))
  const named = files
    .filter(({ path }) => path.endsWith(".test.ts"))
    .flatMap(({ path, text }) =>
      [...text.matchAll(/(?<=")transcripts\/[\w-]+\.txt(?=")/g)].map(([name]) => posix.join(posix.dirname(path), name)),
    )
  const stored = files.map(({ path }) => path).filter((path) => path.includes("/transcripts/"))
  expect({
    missing: named.filter((path) => !stored.includes(path)),
    obsolete: stored.filter((path) => !named.includes(path)),
  }).toEqual({ missing: [], obsolete: [] })
})
