import { expect, test } from "vitest"
import { kafkaModel } from "../../tools/strict/kafka/index.ts"
import { selectRules } from "../../tools/test/catalog.ts"
import { concurrentServerMutants } from "./mutants/concurrency.ts"
import { serverMutants } from "./mutants/index.ts"

const features = kafkaModel.features.map(({ name }) => name)

test("each rule has a wrong server", () => {
  const rules = selectRules(["kafka"], ["protocol", ...features]).map(({ name }) => name)
  expect(new Set(serverMutants.map(({ rule }) => rule))).toEqual(new Set(rules))
})

test("each rule of the second phase has a wrong server", () => {
  const rules = selectRules(["kafka"], ["concurrency"]).map(({ name }) => name)
  expect(new Set(concurrentServerMutants.map(({ rule }) => rule))).toEqual(new Set(rules))
})
