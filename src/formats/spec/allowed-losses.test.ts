import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { parseText } from "../../support/yaml/document.ts"
import { readAccepted } from "./allowed-losses.ts"
import { findSystem } from "./scenario.ts"

function read(text: string, model = "kraft") {
  const document = parseText(text, "a.yaml")
  const system = findSystem(document, systems, model)
  return readAccepted(document, { system, config: system.config.parse({}), root: packageRoot })
}

test("a document accepts losses and bugs by name, under either name of the list", () => {
  const losses = "allowedLosses: { minIsrOne: [affected], lostDisks: [affected], cuts: [replicas-agree] }"
  expect(read(`events: []\n${losses}\nknownBugs: [kip-101]\nknownDefects: [KIP-279]`)).toEqual({
    losses: ["minIsrOne", "lostDisks"],
    bugs: ["KIP-101", "KAFKA-6361"],
  })
})

test.each([
  ["allowedLosses: { minIsr1: [affected] }", "kraft", "minIsrOne"],
  ["allowedLosses: { weakAcks: [all] }", "kraft", "Write [affected]"],
  ["allowedLosses: { weakAcks: [affected] }", "zookeeper", "found weakAcks"],
  ["knownBugs: [KIP-0]", "kraft", "knownBugs.0: "],
])("%s is refused for %s", (text, model, says) => {
  expect(() => read(text, model)).toThrow(says)
})
