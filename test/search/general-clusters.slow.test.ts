// `tracesMaySet` lets a stored trace bring its own cluster, which hides that random runs never get such a cluster. So each trace must
// also show its bug in a cluster of `vary`. Only the tuning half is tested, because the blind benchmark draws on the other one.
import { describe, expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { isForTuning } from "../../scripts/bench/halves.ts"
import { sameData } from "../../src/engine/data.ts"
import { retrace, withParentProperties } from "../../src/engine/index.ts"
import { scenarioFile } from "../../src/formats/spec/find-scenario.ts"
import { readScenario } from "../../src/formats/spec/scenario.ts"
import { propertiesByName } from "../../src/formats/spec/system.ts"
import { toOverrides, tryOverrides, type VaryAlternative } from "../../src/formats/spec/variations.ts"
import { listStoredTraces, readStoredTrace, type StoredTrace } from "../../src/formats/trace/stored.ts"
import { partAt } from "../../src/support/validate.ts"

/** Bugs whose stored steps fit no cluster, and why `vary` gets none for them. */
const exceptions: Readonly<Record<string, string>> = {
  // With fewer than five, the sessions that two clients lose in an election use up the next epoch. No real ensemble loops like that.
  "ZOOKEEPER-1277": "It uses up an epoch of three zxids. The five of `vary` take two more writes",
  "ZOOKEEPER-2307":
    "Its election comes from the end of an epoch of two zxids. A crash or a timeout causes one in any cluster",
}

/** Each scenario with the number of its first lists of `vary` that shape the cluster, and the level of detail that they choose. */
const scenarios = [
  { name: "default", shapeLists: 1, grain: undefined },
  { name: "kraft", shapeLists: 1, grain: "kraft.grain" },
  { name: "ensemble", shapeLists: 2, grain: "zookeeper.grain" },
]

/** Other lists of `vary` choose these, so a trace keeps its own values. */
const ofOtherLists = ["kafka.acks", "kafka.clients", "kafka.produceRequests", "kafka.pipelining", "start"]
const ofTopic = ["kafka.topics.orders.startIndex", "kafka.topics.orders.expandsTo"]

const valueAt = (config: unknown, key: string): unknown => partAt(config, key.split("."))

describe.each(scenarios)("$name", ({ name, shapeLists, grain }) => {
  const { system, config, variations, tracesMaySet = [] } = readScenario(scenarioFile(name).path, systems)
  const keys = tracesMaySet.filter((key) => !ofOtherLists.includes(key))
  const clusters = variations
    .slice(0, shapeLists)
    .reduce<readonly VaryAlternative[]>(
      (all, list) => all.flatMap((one) => list.map((more) => [...one, ...more])),
      [[]],
    )
    .flatMap((settings) => tryOverrides(system, config, settings) ?? [])

  function showsBugIn(cluster: unknown, trace: StoredTrace): boolean {
    const shape = keys.map((key) => [key, valueAt(cluster, key)])
    const kept = ofTopic.map((key) => [key, valueAt(trace.config, key)]).filter(([, value]) => value !== undefined)
    const moved = tryOverrides(system, trace.config, toOverrides(Object.fromEntries([...shape, ...kept])))
    if (moved === undefined) return false
    // Another test replays each trace in its own cluster.
    if (sameData(moved, trace.config)) return true
    return retrace(system.model(moved), withParentProperties(propertiesByName(system, moved)), trace) !== undefined
  }

  function fits(trace: StoredTrace): boolean {
    const distance = (cluster: unknown): number =>
      keys.filter((key) => !sameData(valueAt(cluster, key), valueAt(trace.config, key))).length
    return clusters
      .filter((cluster) => grain === undefined || valueAt(cluster, grain) === valueAt(trace.config, grain))
      .toSorted((a, b) => distance(a) - distance(b))
      .some((cluster) => showsBugIn(cluster, trace))
  }

  const ids = listStoredTraces(system.name)
    .flatMap((trace) => /^bugs\/(.*)/.exec(trace)?.[1] ?? [])
    .filter((id) => isForTuning({ id }) && valueAt(readStoredTrace(`bugs/${id}`).config, "transactions") === undefined)

  test.each(ids)("the trace of %s fits a cluster of `vary`, or is an exception", (id) => {
    expect(fits(readStoredTrace(`bugs/${id}`)), exceptions[id]).toBe(!(id in exceptions))
  })
})
