import { expect, test } from "vitest"
import { mutantsIn, withMutants } from "../../scripts/bench/mutants/mutate.ts"
import { switches } from "../../scripts/bench/mutants/switches.ts"

const source = `function vote(voter, epoch) {
  // é: positions are not bytes.
  if (voter.isDown || epoch < voter.epoch) return voter.epoch
  voter.epoch = epoch + 1
  return voter.epoch
}`
const mutants = mutantsIn("vote.ts", source)
const vote = new Function("switches", `return ${withMutants("vote.ts", source, mutants)}`)(switches)

function resultsWith(mutant: number | null) {
  switches.turnOn(mutant)
  return [vote({ epoch: 5, isDown: true }, 7), ...[1, 5, 7].map((epoch) => vote({ epoch: 5 }, epoch))]
}

test("one build has the original and each mutant", () => {
  expect(resultsWith(null)).toEqual([5, 5, 6, 8])
  expect(Object.fromEntries(mutants.map(({ says }, number) => [says, resultsWith(number)]))).toEqual({
    "never: voter.isDown || epoch < voter.epoch": [8, 2, 6, 8],
    "never: voter.isDown": [8, 5, 6, 8],
    "never: epoch < voter.epoch": [5, 2, 6, 8],
    "bound moved: epoch < voter.epoch": [5, 5, 5, 8],
    "dropped: voter.epoch = epoch + 1": [5, 5, 5, 5],
    "0 for 1: epoch + 1": [5, 5, 5, 7],
  })
})

test("a control run notes the mutants that would have made a difference", () => {
  switches.turnOn(null)
  vote({ epoch: 5 }, 7)
  expect([...switches.differed].map((number) => mutants[number]?.line)).toEqual([4, 4])
})
