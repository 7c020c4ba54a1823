import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../properties/systems.ts"
import { buildScenarioPair } from "../src/commands/bugs/pair.ts"
import { readBugs } from "../src/formats/spec/bugs.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { listFiles } from "./project-files.ts"
import { isFixedWithoutBug, mutantTraces, replayWith } from "./stored-traces.ts"

const files = listFiles("traces", ".yaml").map((name) => `traces/${name}`)

const bugTraces = readBugs(join(packageRoot, "spec/bugs")).flatMap((bug) =>
  [`traces/bugs/${bug.id}.yaml`, `traces/real/${bug.id}.yaml`]
    .filter((file) => files.includes(file))
    .map((file) => ({ bug, file })),
)

test("each stored trace is replayed below", () => {
  expect([...bugTraces, ...mutantTraces].map(({ file }) => file).toSorted()).toEqual(files)
})

test.each(bugTraces)("$file violates its property with its bug, and not with the fix", ({ bug, file }) => {
  const keys = Object.keys({ ...bug.choice, ...bug.mended })
  const { config } = buildScenarioPair(bug, systems).after
  expect([replayWith(file), replayWith(file, keys, config)]).toEqual(["violated", "fixed"])
})

test.each(mutantTraces)("$file violates its property with its mutant, and not without", ({ of: mutant, file }) => {
  expect(replayWith(file)).toBe("violated")
  if (mutant.rightSystem !== null) expect(isFixedWithoutBug(mutant, file)).toBe(true)
})
