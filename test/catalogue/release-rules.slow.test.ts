// The rules of a release come from the histories in spec/rules, and its list of bugs from the entries in spec/bugs.
// These tests compare the two for every release, patch releases included.

import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { buildBugCatalogue } from "../../src/commands/bugs/catalogue.ts"
import { listStarts } from "../../src/formats/spec/affected.ts"
import { type Bug, readCorpus } from "../../src/formats/spec/bugs.ts"
import { profileChoices } from "../../src/formats/spec/choices.ts"
import { listProfileOverrides, profilePath } from "../../src/formats/spec/configuration.ts"
import { readUncheckedHistories } from "../../src/formats/spec/history.ts"
import { listKnownBugs } from "../../src/formats/spec/known-bugs.ts"
import { toProductRelease } from "../../src/formats/spec/older-bugs.ts"
import { isSwitchedOff } from "../../src/formats/spec/optional-part.ts"
import { applyOverrides, toOverride } from "../../src/formats/spec/overrides.ts"
import { type Profile, resolveProfile } from "../../src/formats/spec/profiles.ts"
import { affects, listBugsInRelease, toCatalogueBug } from "../../src/formats/spec/release-bugs.ts"
import { buildScenario } from "../../src/formats/spec/scenario.ts"
import type { System } from "../../src/formats/spec/system.ts"
import { compareVersions } from "../../src/formats/spec/versions.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { createDocument } from "../../src/support/yaml/document.ts"

/** All releases of the lines that end with these. */
const releasesUpTo = (lasts: string): readonly string[] =>
  lasts.split(/\s+/).flatMap((last) => {
    const cut = last.lastIndexOf(".") + 1
    return Array.from({ length: Number(last.slice(cut)) + 1 }, (_, patch) => `${last.slice(0, cut)}${patch}`)
  })

const releases = {
  kafka: releasesUpTo(`0.10.2.2 0.11.0.3 1.0.2 1.1.1 2.0.1 2.1.1 2.2.2 2.3.1 2.4.1 2.5.1 2.6.3 2.7.2 2.8.2 3.0.2 3.1.2
    3.2.3 3.3.2 3.4.1 3.5.2 3.6.2 3.7.2 3.8.1 3.9.2 4.0.2 4.1.2 4.2.2 4.3.2 4.4.0`),
  // The releases of 3.5 before 3.5.5 were called alpha or beta.
  zookeeper: ["3.4.14", ...releasesUpTo("3.5.10 3.6.4 3.7.2 3.8.6 3.9.5").slice(5)],
}

const corpus = readCorpus(join(packageRoot, "spec/bugs"))
const catalogue = buildBugCatalogue(corpus, packageRoot)
const histories = readUncheckedHistories(packageRoot)

/** Releases with the rules of a bug, although they come after its first release and do not have it. */
const withRulesOnly: Readonly<Record<string, string>> = {
  "KAFKA-15583": "No release had it: the entry shows eligible leader replicas beside a rule that ended before them",
  "endless-reassignment": "From 3.8 to 4.2, another rule (KAFKA-15665) decides when a reassignment is complete",
  "PR-1848": "A proposed fix that was never released",
  "PR-1930": "A proposed fix that was never released",
}

/** Releases with a bug, although they lack its rules, and not because they have older ones. */
const listedOnly: Readonly<Record<string, string>> = {
  "KAFKA-13598": "The scenario says what producers do",
  "KIP-98": "The scenario says what producers do",
  "KAFKA-14190": "The scenario says which tool adds partitions",
  "ZOOKEEPER-2164": "It needs wildcard addresses in the configuration",
  "refused-boot": "Its entry adds the fix of ZOOKEEPER-1653, which these releases lack, to find only this bug",
  "ZOOKEEPER-3023": "The entry has the rules of 3.7 to 3.9.1. In 3.9.2 only a part of the bug remains",
  "ZOOKEEPER-4394": "The entry has the rules of 3.7 to 3.9.1. In 3.9.2 the bug is `newLeaderLog=all`",
}

const usedExceptions = new Set<string>()

function isExplained(reasons: Readonly<Record<string, string>>, { id }: Bug): boolean {
  if (id in reasons) usedExceptions.add(id)
  return id in reasons
}

function compare(bug: Bug, system: System, profile: Profile): "agrees" | "has only the rules" | "is only listed" {
  const current = new Map(profileChoices(system).map(({ id, values }) => [id, values[0]]))
  const valueIn = (rule: string) => profile.choices[rule]?.is ?? current.get(rule)
  const lacking = Object.entries(bug.choice).filter(([rule, is]) => valueIn(rule) !== is)
  const isMendable = (rule: string): boolean => valueIn(rule) === (bug.choice[rule] ?? current.get(rule))
  const hasRules = lacking.length === 0 && Object.keys(bug.mended ?? bug.choice).some(isMendable)
  const entry = toCatalogueBug(bug)
  const isListed = affects(entry, toProductRelease(system, profile.version))
  if (hasRules === isListed) return "agrees"
  if (hasRules) {
    // A rule is often older than the feature that makes it a bug.
    const isLater = (start: string): boolean => compareVersions(profile.version, start) < 0
    const starts = listStarts(entry.releases ?? "none")
    const comesLater = isLater(entry.since ?? "0.0") || (starts.length > 0 && starts.every(isLater))
    return comesLater || isExplained(withRulesOnly, bug) ? "agrees" : "has only the rules"
  }
  // An entry has the rules of the last release with the bug. An earlier release can have an even older value.
  const indexOf = (rule: string, is: string | undefined): number => {
    const at = histories.get(rule)?.findIndex((one) => one.is === is) ?? -1
    return is === current.get(rule) ? Number.POSITIVE_INFINITY : at
  }
  const isOlder = ([rule, is]: [string, string]): boolean =>
    indexOf(rule, valueIn(rule)) < indexOf(rule, is) ||
    compareVersions(profile.version, histories.get(rule)?.find((one) => one.is === is)?.from ?? "0.0") < 0
  return lacking.every(isOlder) || isExplained(listedOnly, bug) ? "agrees" : "is only listed"
}

describe.each(systems.filter(({ profileAt }) => profileAt !== undefined))("the releases of $name", (system) => {
  const { product } = toProductRelease(system, "")
  const profiles = releases[product].flatMap((version) => {
    const found = resolveProfile(packageRoot, version, system)
    return typeof found === "string" ? [] : [{ version, profile: found.profile }]
  })
  const decided = new Set(profileChoices(system).map(({ id }) => id))
  const isDecided = (bug: Bug): boolean => Object.keys({ ...bug.choice, ...bug.mended }).every((id) => decided.has(id))

  test("each have a profile of their own", () => {
    expect(profiles.length).toBeGreaterThan(20)
    expect(profiles.filter(({ version, profile }) => compareVersions(version, profile.version) !== 0)).toEqual([])
    for (const { profile } of profiles) expect(resolveProfile(packageRoot, profile.name, system)).toEqual({ profile })
  })

  test("have the rules of a bug if, and only if, `bugs` lists it", () => {
    const own = corpus.bugs.filter((bug) => bug.model === system.name || (isDecided(bug) && bug.model !== "kraft"))
    const differences = own.flatMap((bug) =>
      profiles.flatMap(({ version, profile }) => {
        const result = compare(bug, system, profile)
        return result === "agrees" ? [] : [`${bug.id}: ${version} ${result}`]
      }),
    )
    expect(own.length).toBeGreaterThan(5)
    expect(differences).toEqual([])
  })

  test("name only bugs that `bugs` lists, each with a later release that does not have it", () => {
    const start = system.config.parse(system.optionalPart ? { [system.optionalPart.key]: {} } : {})
    // This takes a configuration for each release, so a third of them must do.
    for (const { version, profile } of profiles.filter((_, at) => at % 3 === 0)) {
      const rules = listProfileOverrides(profile).filter(({ path }) => !isSwitchedOff(system, start, path))
      const config = applyOverrides(system, start, [toOverride(profilePath(system) ?? [], profile.name), ...rules])
      const listedIn = (one: string) => listBugsInRelease(catalogue, toProductRelease(system, one)).map(({ id }) => id)
      const listed = listedIn(version)
      const named = listKnownBugs({ system, config }).filter(
        ({ id }) => product === "zookeeper" || catalogue.find((one) => one.id === id)?.system !== "zookeeper",
      )
      expect(named.length).toBeGreaterThan(0)
      expect(named.map(({ id }) => id).filter((id) => !listed.includes(id))).toEqual([])
      for (const { id, fixedIn } of named) {
        const fix = fixedIn?.split(" ")[1]
        if (fix === undefined) continue
        const entry = catalogue.find((one) => one.id === id)
        expect(compareVersions(fix, version), `${id} in ${version}`).toBeGreaterThan(0)
        expect(entry && affects(entry, toProductRelease(system, fix)), `${id} in ${fix}`).toBe(false)
        expect(resolveProfile(packageRoot, fix, system)).toHaveProperty("profile")
      }
    }
  })
})

test("each exception is needed", () => {
  expect([...usedExceptions].sort()).toEqual(Object.keys({ ...withRulesOnly, ...listedOnly }).sort())
})

test.each([
  ["cluster", "0.10.2", "KAFKA-5634", "Kafka 0.11.0.1"],
  ["cluster", "2.2", "KAFKA-10432", "Kafka 2.6.1"],
  ["cluster", "2.0.0", "KAFKA-7128", "Kafka 2.0.1"],
  ["cluster", "2.7.2", "KIP-516", "Kafka 2.8.0"],
  ["cluster", "3.9.0", "KAFKA-18991", "Kafka 3.9.1"],
  ["kraft", "4.0.0", "KAFKA-18991", "Kafka 4.0.1"],
  ["zookeeper", "3.5.7", "ZOOKEEPER-2307", "ZooKeeper 3.5.8"],
  // Kafka 4 ends these, but has no ZooKeeper mode.
  ["cluster", "3.9.2", "KAFKA-14424", undefined],
  ["cluster", "3.9.2", "KAFKA-12315", undefined],
])("in %s %s, %s is fixed by %s", (model, profile, id, fixedIn) => {
  const written = { model, about: "x", config: { [model === "zookeeper" ? model : "kafka"]: { profile } } }
  const found = listKnownBugs(buildScenario(createDocument(written, "s.yaml"), systems)).find((bug) => bug.id === id)
  expect([found?.id, found?.fixedIn]).toEqual([id, fixedIn])
})
