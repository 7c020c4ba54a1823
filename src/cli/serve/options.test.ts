import { expect, test } from "vitest"
import { clusterOptionsIn } from "./options.ts"

test("a topic can have settings, and the comma of its cleanup.policy starts no other topic", () => {
  expect(clusterOptionsIn({ topic: ["a:2:cleanup.policy=compact,delete:segment.ms=5,b,delete"] }).topics).toEqual({
    a: { partitions: 2, settings: { "cleanup.policy": "compact,delete", "segment.ms": "5" } },
    b: {},
    delete: {},
  })
  expect(() => clusterOptionsIn({ topic: ["a:compact"] })).toThrow("found a:compact. Settings can follow")
})
