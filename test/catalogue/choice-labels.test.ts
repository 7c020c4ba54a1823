import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { parseAffected } from "../../src/formats/spec/affected.ts"
import { readBugs } from "../../src/formats/spec/bugs.ts"
import { profileChoices, ruleChoices } from "../../src/formats/spec/choices.ts"
import { readHistories } from "../../src/formats/spec/history.ts"
import { readProfiles } from "../../src/formats/spec/profiles.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { quorate, toyDemonstration } from "../helpers/toy-io.ts"

const choices = systems.flatMap(ruleChoices)
const profiles = readProfiles(packageRoot, systems)
const bugs = readBugs(join(packageRoot, "spec/bugs"))

/** The values with one of these labels, as `choice=value`. */
function labelled(...wanted: readonly string[]): readonly string[] {
  const all = choices.flatMap(({ id, values, labels = {} }) =>
    values.filter((value) => wanted.includes(labels[value] ?? "none")).map((value) => `${id}=${value}`),
  )
  return [...new Set(all)].toSorted()
}

/** The values in the profiles of each system, or only in its newest one. */
const inProfiles = (from: 0 | -1): readonly string[] =>
  systems.flatMap((system) => {
    const decided = profileChoices(system)
    const own = profiles.filter((one) => one.system === system.name).slice(from)
    return own.flatMap((one) => decided.map(({ id, values }) => `${id}=${one.choices[id]?.is ?? values[0]}`))
  })

/** The values that a profile has, or by the history of their rule a release between two profiles. */
const released = new Set([
  ...inProfiles(0),
  ...[...readHistories(packageRoot, systems)].flatMap(([id, history]) => history.map(({ is }) => `${id}=${is}`)),
])

test("every value has a label, and every choice is a setting or has one current value", () => {
  expect(labelled("none")).toEqual([])
  const current = (labels = {}) => Object.values(labels).filter((label) => label === "current").length
  const isSetting = (labels = {}) => Object.values(labels).every((label) => label === "setting")
  expect(choices.filter(({ labels }) => current(labels) !== 1 && !isSetting(labels)).map(({ id }) => id)).toEqual([])
})

test("no release has a value that is labelled as wrong or unreleased", () => {
  expect(labelled("wrong", "unreleased").filter((one) => released.has(one))).toEqual([])
})

test("the newest profiles have the current values", () => {
  const newest = new Set(inProfiles(-1))
  const decided = new Set(systems.flatMap(profileChoices).map(({ id }) => id))
  expect(labelled("current").filter((one) => decided.has(one.split("=")[0] ?? "") && !newest.has(one))).toEqual([])
})

/** Older values that no history names, each with the reason. */
const withoutHistory = {
  "kafka.formerRegistration=counted": "it ended before 0.8.0 (KAFKA-992)",
  "kafka.topicExpansion=writtenWithoutId": "it takes a tool from before 2.8 with newer brokers (KAFKA-14190)",
  "zookeeper.electionConnections=toWildcard": "it takes 0.0.0.0 as a server's address (ZOOKEEPER-2164)",
  "zookeeper.missingSnapshot=ignoresLog": "it takes snapshot.trust.empty in 3.5.6 (ZOOKEEPER-3644)",
}

test("some release has each value that is labelled as older", () => {
  expect(labelled("older").filter((one) => !released.has(one))).toEqual(Object.keys(withoutHistory))
})

test("a bug that a release has needs no wrong or unreleased value", () => {
  const never = new Set(labelled("wrong", "unreleased"))
  const needing = bugs
    .filter((bug) => typeof parseAffected(bug) === "object")
    .flatMap(({ id, choice }) => Object.entries(choice).map(([name, value]) => [id, `${name}=${value}`] as const))
  expect(needing.length).toBeGreaterThan(100)
  expect(needing.filter(([, value]) => never.has(value))).toEqual([])
})

test("`rules` shows the labels", () => {
  const { out } = quorate(packageRoot, ["rules", "kafka.truncation"], {}, toyDemonstration, systems)
  expect(out.replace(/\s+/g, " ")).toContain(
    "by default fetch; values: fetch (current); kip320, kip279, kip101, highWatermark (an older release); none (wrong)",
  )
})
