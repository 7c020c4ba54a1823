import { expect, test } from "vitest"
import * as z from "zod"
import { systems } from "../../../properties/systems.ts"
import { jugs } from "../../../test/helpers/toys/toy-systems.ts"
import { describeKey, type KeyMetadata } from "../../model/key-description.ts"
import type { DataPath } from "../../support/problem.ts"
import { keysAt, type SchemaShape, shapeOf, shapesAt } from "../../support/shape.ts"
import { findUnmetCondition, readWrittenConditions } from "./conditions.ts"

function explainNoEffect(metadata: KeyMetadata, config: object): string | undefined {
  const schema = z.object({ grain: z.string(), locks: z.int(), voters: z.int().meta(metadata) })
  return findUnmetCondition({ ...jugs, config: schema }, config, ["voters"])
}

const voters = describeKey("The voters.", { onlyWith: { locks: true }, notWith: { grain: "log" } })

test("a description states the conditions of its key", () => {
  expect(voters.description).toBe("The voters. Only with `locks`, and not with `grain: log`.")
})

test("the conditions hold however a description is worded", () => {
  const reworded = { ...voters, description: "The voters, but not with `grain: raft`." }
  expect(explainNoEffect(reworded, { grain: "log", locks: 1 })).toBe("with grain=log")
  expect(explainNoEffect(reworded, { grain: "raft", locks: 0 })).toBe("without locks")
  expect(explainNoEffect(reworded, { grain: "raft", locks: 1 })).toBeUndefined()
})

test("a user's own system can still state a condition in words", () => {
  expect(explainNoEffect({ description: "Only with `grain: raft`." }, { grain: "log" })).toBe("without grain=raft")
})

const listPaths = (shape: SchemaShape, path: DataPath = []): readonly DataPath[] =>
  keysAt(shape, path).flatMap((key) => [[...path, key], ...listPaths(shape, [...path, key])])

test.each(systems)("no key of $name has a condition only in its words", ({ config }) => {
  const shape = shapeOf(config)
  for (const path of listPaths(shape)) {
    const { description = "", conditions = [] } = shapesAt(shape, path)[0] ?? {}
    const advice = `${path.join(".")}: pass the condition as onlyWith or notWith, which writes the sentence`
    expect(conditions, advice).toEqual(expect.arrayContaining([...readWrittenConditions(description)]))
  }
})
