import { expect, test } from "vitest"
import { parseClusterOptions } from "./options.ts"

test("a topic can have settings, and the comma of its cleanup.policy starts no other topic", () => {
  expect(
    parseClusterOptions({ topic: ["a:2:cleanup.policy=compact,delete:segment.ms=5,b,delete"] }).options.topics,
  ).toEqual({
    a: { partitions: 2, settings: { "cleanup.policy": "compact,delete", "segment.ms": "5" } },
    b: {},
    delete: {},
  })
  expect(() => parseClusterOptions({ topic: ["a:compact"] })).toThrow("found a:compact. Settings can follow")
})
