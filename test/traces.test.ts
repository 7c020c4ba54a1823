import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { propertyMutants } from "../properties/mutants/index.ts"
import { systems } from "../properties/systems.ts"
import { planTraces } from "../src/commands/bugs/trace-plan.ts"
import { readBugs } from "../src/formats/spec/bugs.ts"
import { judgeTrace } from "../src/formats/trace/judge.ts"
import { readTrace } from "../src/formats/trace/read.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { listFiles } from "./project-files.ts"

const folder = join(packageRoot, "traces")
const files = listFiles("traces", ".yaml")

test("there is a trace for every wrong model and for every bug, and no other", () => {
  const plan = planTraces(packageRoot, { mutants: propertyMutants, bugs: readBugs(join(packageRoot, "spec/bugs")) })
  expect(plan, "npm run generate -- traces").toEqual({ mutants: [], bugs: [], orphans: [] })
})

test("the steps of each begin on the first screen", () => {
  const start = (file: string) => readFileSync(join(folder, file), "utf8").split("\n", 40)
  expect(files.filter((file) => !start(file).some((line) => line.startsWith("steps:")))).toEqual([])
})

test("a follower's new process counts for an acknowledgement, while the client still reaches the old one", () => {
  const trace = readTrace(join(packageRoot, "test/replaced-follower.yaml"), systems)
  expect(judgeTrace(trace).kind).toBe("fixed")
})
