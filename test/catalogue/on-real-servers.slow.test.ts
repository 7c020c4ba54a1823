import { expect, test } from "vitest"
import { listCurrentBugs, planReproduction } from "../../scripts/obstacles.ts"

const bugs = listCurrentBugs()

const answeredByReplay = bugs.filter(({ real }) => !(real?.is === "reproduced" && real.by.startsWith("npm")))

test.each(answeredByReplay)("$id says what replay --real decides without servers", (bug) => {
  const { real } = bug
  const said = real?.is === "cannot be staged" ? { because: real.because } : { release: real?.release }
  expect(said, "npm run generate -- obstacles").toEqual(planReproduction(bug))
})
