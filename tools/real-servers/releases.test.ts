import { expect, test } from "vitest"
import { checkRelease, findRunnableRelease, listSupportedModes } from "./releases.ts"

test.each([
  ["kafka-3.0.2", []],
  ["kafka-3.2.3", ["zookeeper"]],
  ["kafka-3.9.1", ["kraft", "zookeeper"]],
  ["kafka-4.0.0", ["kraft"]],
  ["kafka-4.4", []],
  ["kafka-4.4.0/..", []],
])("%s runs in the modes %j", (release, modes) => {
  expect(listSupportedModes(release)).toEqual(modes)
})

test("a profile maps to a release that runs on a current Java", () => {
  expect(
    ["2.7.0", "3.0.0", "3.3.0", "3.6.0", "4.0.0"].map((version) => findRunnableRelease(version, "zookeeper")),
  ).toEqual([undefined, "kafka-3.1.0", "kafka-3.3.1", "kafka-3.6.0", undefined])
})

test("a release in a mode that it lacks is refused with the releases that have it", () => {
  expect(() => checkRelease("kafka-4.4.0", "zookeeper")).toThrow("With ZooKeeper, 3.1 to 3.9")
})
