import { expect, test } from "vitest"
import { fileIn, toyRoot } from "../../../test/helpers/toy-io.ts"
import { planTraces } from "./trace-plan.ts"

const root = toyRoot()
fileIn(root, "traces/lamp/shines.yaml", 'says: "It shines. Wrong here: no bulb"\n')
fileIn(root, "traces/lamp/shines-2.yaml", 'says: "It shines. Wrong here: no power"\n')
fileIn(root, "traces/jugs/full.yaml", "says: [damaged\n")
fileIn(root, "traces/bugs/LAMP-1.yaml", "")

const wrong = (system: string, property: string, what: string) => ({ system, property, wrong: what })
const wrongModels = [
  wrong("lamp", "shines", "no power"),
  wrong("lamp", "shines", "no bulb"),
  wrong("jugs", "full", "leak"),
]
const all = { mutants: wrongModels, bugs: [{ id: "LAMP-1" }] }

function due(given: readonly string[], wanted = all): readonly string[] {
  const plan = planTraces(root, wanted, given)
  return [...plan.mutants, ...plan.bugs].map(({ file }) => file.replace("traces/", ""))
}

test("without names, only missing traces are due, wherever a new mutant stands", () => {
  expect(due([])).toEqual([])
  const more = {
    mutants: [wrong("lamp", "shines", "no switch"), ...wrongModels],
    bugs: [...all.bugs, { id: "LAMP-2" }],
  }
  expect(due([], more)).toEqual(["lamp/shines-3.yaml", "bugs/LAMP-2.yaml"])
})

test.each([
  ["lamp", ["lamp/shines-2.yaml", "lamp/shines.yaml"]],
  ["full", ["jugs/full.yaml"]],
  ["./traces/lamp/shines-2.yaml", ["lamp/shines-2.yaml"]],
  ["LAMP-1", ["bugs/LAMP-1.yaml"]],
  ["bugs", ["bugs/LAMP-1.yaml"]],
])("%s names %j", (name, files) => {
  expect(due([name])).toEqual(files)
})

test("an unknown name is refused", () => {
  expect(() => due(["shnies"])).toThrow("found shnies; did you mean shines?")
})

test("files of no mutant and no bug are named", () => {
  const { orphans } = planTraces(root, { mutants: wrongModels.filter((one) => one.wrong !== "no bulb"), bugs: [] })
  expect(orphans).toEqual(["traces/bugs/LAMP-1.yaml", "traces/lamp/shines.yaml"])
})
