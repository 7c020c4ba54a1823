import { globSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { readSavedRun } from "../../src/adapters/check/saved-run.ts"
import { packageRoot } from "../../src/support/package-root.ts"

// As a known failure, a run without a rule leaves a check undecided, and one without a symptom can hide another bug.
test("each saved run of a real library names its rule and its symptom", () => {
  const patterns = ["examples/*/known/*.json", "examples/{hashicorp-raft,pysyncobj}/*.json"]
  const files = globSync(patterns, { cwd: packageRoot })
  expect(files).not.toEqual([])
  for (const file of files)
    expect(readSavedRun(join(packageRoot, file)), file).toMatchObject({
      violated: expect.any(String),
      symptom: expect.any(String),
    })
})
