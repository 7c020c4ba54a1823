import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { parseText } from "../../support/yaml/document.ts"
import { profileIn } from "./configuration.ts"
import { parseOverride } from "./overrides.ts"
import { readProfiles } from "./profiles.ts"
import { buildScenario } from "./scenario.ts"
import { compareVersions } from "./versions.ts"

describe("the profiles of this package", () => {
  const profiles = readProfiles(packageRoot, systems)

  test("are there, from the oldest version on", () => {
    const of = (wanted: string) => profiles.filter(({ system }) => system === wanted)
    const lines = (product: string, ...all: readonly string[]) => all.map((line) => `${product}-${line}`)
    expect(of("cluster").map(({ name }) => name)).toEqual(
      lines("kafka", ..."0.10 0.11 1.1 2.0 2.1 2.4 2.7 3.0 3.3 3.6 3.7 3.8 3.9 3.9.1 3.9.2".split(" ")),
    )
    expect(of("kraft").map(({ name }) => name)).toEqual(
      lines(
        "kafka",
        ..."3.3 3.4 3.5 3.6 3.7 3.8 3.9 3.9.1 3.9.2 4.0 4.0.1 4.0.2 4.1 4.1.1 4.2 4.2.2 4.3 4.3.1 4.3.2 4.4".split(" "),
      ),
    )
    expect(of("zookeeper").map(({ name }) => name)).toEqual(
      lines("zookeeper", "3.4", "3.5", "3.6", "3.7", "3.8.0", "3.9.3", "3.9.4"),
    )
    for (const system of ["cluster", "kraft", "zookeeper"]) {
      const versions = of(system).map(({ version }) => version)
      expect(versions).toEqual(versions.toSorted(compareVersions))
    }
  })

  test.each(profiles)("$name of $system is named after its release", ({ name, version, system }) => {
    expect(`${system === "zookeeper" ? system : "kafka"}-${version}.`).toContain(`${name}.`)
  })

  test("differ from the default, except the newest ones", () => {
    // The models `kraft` and `transactions` each have the newest rules, since 4.3.1. Many releases have no older rule of groups or compaction.
    const same = profiles.filter(
      ({ system, choices }) =>
        !["consumer-groups", "exactly-once", "compaction"].includes(system) && Object.keys(choices).length === 0,
    )
    expect(same.map(({ name }) => name).sort()).toEqual([
      "kafka-4.3.1",
      "kafka-4.3.1",
      "kafka-4.4",
      "kafka-4.4",
      "zookeeper-3.9.4",
    ])
  })
})

describe("a release", () => {
  const configured = (model: string, profile: string) =>
    buildScenario(
      parseText(
        `model: ${model}\nabout: x\nconfig: { ${model === "zookeeper" ? model : "kafka"}: { profile: ${profile} } }`,
        "s.yaml",
      ),
      systems,
    )

  test.each([
    ["cluster", "2.8", "kafka-2.8.0"],
    ["cluster", "kafka-2.8", "kafka-2.8.0"],
    ["cluster", "Kafka 2.8", "kafka-2.8.0"],
    ["cluster", "v3.5.1", "kafka-3.5.1"],
    ["cluster", "3.7.1", "kafka-3.7.1"],
    ["cluster", "3.8.0", "kafka-3.8"],
    ["cluster", "3.9.2", "kafka-3.9.2"],
    ["cluster", "2.7", "kafka-2.7"],
    ["cluster", "0.10", "kafka-0.10"],
    ["cluster", "0.10.2.1", "kafka-0.10.2.1"],
    ["cluster", "kafka-2.0", "kafka-2.0"],
    ["cluster", "kafka-3.5", "kafka-3.5"],
    ["kraft", "kafka-3.5", "kafka-3.5"],
    ["kraft", "4.1.2", "kafka-4.1.2"],
    ["kraft", "kafka-4.4", "kafka-4.4"],
    ["zookeeper", "zookeeper-3.8.1", "zookeeper-3.8.1"],
    ["zookeeper", "3.8", "zookeeper-3.8.0"],
  ])("of %s: %s takes %s", (model, given, name) => {
    const { system, config, notes } = configured(model, given)
    expect(profileIn(system, config)).toBe(name)
    expect(notes.filter((note) => note.includes(name))).toEqual([])
  })

  test("has the fixes of its own patch level", () => {
    expect(configured("cluster", "2.0.0").config).toMatchObject({ kafka: { isrExpansion: "highWatermark" } })
    expect(configured("cluster", "2.0.1").config).not.toMatchObject({ kafka: { isrExpansion: "highWatermark" } })
  })

  test("that is newer than all known ones says so", () => {
    expect(configured("kraft", "4.9").notes).toContain(
      "4.9 is newer than the releases that Quorate knows, so it has the rules of kafka-4.4",
    )
  })

  test.each([
    [
      "cluster",
      "4.0",
      "Kafka 4 has no ZooKeeper; the model `kraft` is a cluster without it. The newest profile is kafka-3.9",
    ],
    ["cluster", "kafka-4.1.0", "s.yaml:3:29: config.kafka.profile: expected a release before 4.0, found kafka-4.1.0"],
    ["cluster", "0.8.2", "expected a release from 0.10.2.0 on, found 0.8.2; the first profile is kafka-0.10"],
    ["cluster", "zookeeper-3.8.1", "expected a release of kafka, found zookeeper-3.8.1"],
    ["cluster", "zookeeper-3.7", "expected a profile of cluster, found zookeeper-3.7, which is one of zookeeper"],
    ["cluster", "kafka-4.0", "expected a release before 4.0, found kafka-4.0: Kafka 4 has no ZooKeeper"],
    ["kraft", "3.2", "expected a release from 3.3.0 on, found 3.2: KRaft was not for production before 3.3"],
    [
      "kraft",
      "kafka-2.7",
      "found kafka-2.7: KRaft was not for production before 3.3; the model `cluster` has ZooKeeper",
    ],
    ["zookeeper", "3.3", "expected a release from 3.4.14 on, found 3.3; the first profile is zookeeper-3.4"],
  ])("of %s: %s is refused", (model, given, says) => {
    expect(() => configured(model, given)).toThrow(says)
  })
})

describe("a release that lacks something", () => {
  const configured = (config: string, ...sets: readonly string[]) =>
    buildScenario(parseText(`model: cluster\nabout: x\nconfig: ${config}`, "s.yaml"), systems, sets.map(parseOverride))

  test.each([
    [
      "{ kafka: { profile: kafka-0.10, producer: idempotent } }",
      [],
      "s.yaml:3:51: config.kafka.producer: expected a profile from 0.11.0.0 on, found kafka-0.10: idempotent producers came with that release (KIP-98)",
    ],
    [
      "{ kafka: { consumerReplica: follower } }",
      ["kafka.profile=2.1"],
      "--set kafka.profile=2.1: kafka.consumerReplica: expected a profile from 2.4.0 on, found kafka-2.1",
    ],
    [
      "{ kafka: { profile: kafka-0.10 } }",
      ["budgets.recordDeletions=1"],
      "--set budgets.recordDeletions=1: budgets.recordDeletions: expected a profile from 0.11.0.0 on",
    ],
  ])("refuses %s with %j", (config, sets, says) => {
    expect(() => configured(config, ...sets)).toThrow(says)
    expect(() => configured(config, ...sets, "kafka.profile=3.0")).not.toThrow()
  })

  test("has none of it by default", () => {
    const budgets = (profile: string) => {
      const document = parseText(`model: kraft\nabout: x\nconfig: { kafka: { profile: ${profile} } }`, "s.yaml")
      return (buildScenario(document, systems).config as { budgets: Record<string, number> }).budgets
    }
    expect([budgets("3.8").voterChanges, budgets("3.9").voterChanges]).toEqual([0, 1])
  })
})
