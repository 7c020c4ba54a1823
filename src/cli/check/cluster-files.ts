// `quorate check FILE…` with the files of a real cluster. It differs from the check of a scenario in two ways:
//
// 1. A loss that the cluster's settings allow fails it, because an operator asks about the cluster, and not about Kafka.
// 2. A pass says which losses remain possible, so that it never contradicts `survive`.

import type { CheckOptions } from "../../commands/check/options.ts"
import type { CheckResult } from "../../commands/check/outcome.ts"
import type { ClusterSearch } from "../../deployment/index.ts"
import { isNotice, type Property } from "../../engine/index.ts"
import { createViolation } from "../../engine/violation.ts"
import { buildScenario, type Scenario } from "../../formats/spec/scenario.ts"
import type { KafkaConfig } from "../../incidents/plan/cluster.ts"
import type { SettingsLoss } from "../../incidents/weak-settings.ts"
import { invariant } from "../../support/errors.ts"
import { partAt } from "../../support/validate.ts"
import type { CommandContext } from "../context.ts"
import type { CheckRequest } from "./run-options.ts"

export interface ClusterSubject {
  readonly scenario: Scenario
  /** Makes the check, with a function that searches a scenario. */
  checkWith(search: (options: CheckOptions) => CheckResult): CheckResult
}

/** Even on a slow machine, the check of some files ends within two minutes. */
const secondsMax = 85

/**
 * Returns a scenario for each search that the files call for. If a search finds no violation, its `checkWith` also runs
 * a few incidents that weak settings would not survive, such as a lost disk with one replica, and reports the first
 * loss.
 */
export function loadClusterFiles(
  paths: readonly string[],
  request: CheckRequest,
  context: CommandContext,
): readonly ClusterSubject[] {
  const { deployment, incidents, systems, root } = context
  invariant(deployment && incidents, "input without a model loads the readers of clusters")
  const { overrides } = request
  const searches = deployment.planClusterSearches(paths, overrides)
  const isUsual = request.run.runs === undefined && request.run.engine !== "exhaustive"
  const budget = request.budget ?? (isUsual ? secondsMax / searches.length : undefined)
  return searches.map((planned) => {
    const scenario = buildClusterScenario(planned, request, context)
    function checkWith(search: (options: CheckOptions) => CheckResult): CheckResult {
      const checked = search({ ...request, budget })
      if (checked.verdict === "violated" || checked.isGoalSearch) return checked
      const isWhole = request.properties === undefined && checked.stopped !== "interrupted"
      const loss = isWhole
        ? incidents?.findSettingsLoss({ ...planned, scenario }, { systems, overrides, root })
        : undefined
      return loss === undefined ? withRemainingLosses(checked) : withLoss(checked, loss)
    }
    return { scenario, checkWith }
  })
}

/** A producer that retries without idempotence violates these by design. */
const ofIdempotence = ["idempotent-records-appear-once", "records-keep-their-order"]

/** Nobody has written the goals of this scenario, so one that its runs miss says nothing about the cluster. */
function buildClusterScenario(
  { document }: ClusterSearch,
  { overrides }: CheckRequest,
  { systems, root }: CommandContext,
): Scenario {
  const scenario = buildScenario(document, systems, overrides, root)
  const retries = partAt(scenario.config, ["kafka", "producer"]) === "retries"
  const isLeftOut = (one: Property<object>): boolean =>
    one.kind === "sometimes" ? !isNotice(one) : retries && ofIdempotence.includes(one.name)
  const exceptions = new Set(scenario.properties.filter(isLeftOut).map(({ name }) => `except ${name}`))
  const data = { ...(document.data as object), properties: ["all", ...exceptions] }
  const source = document.source && {
    ...document.source,
    doubts: [...document.source.doubts, ...doubtUnwritable(scenario.config)],
  }
  const built = buildScenario({ ...document, data, source }, systems, overrides, root)
  const note = "The producer is not idempotent, so a retry can duplicate or reorder records. That is not checked."
  const notes = retries ? [...built.notes, note] : built.notes
  if (overrides.some(({ path }) => path[0] === "budgets")) return { ...built, notes }
  // The budgets are ours, so the result does not tell the user which of them had no effect.
  const chosen = built.chosen && { chosen: { ...built.chosen, budgets: [] } }
  return { ...built, ...chosen, notes: notes.filter((text) => !/^No effect.*: budgets\./.test(text)) }
}

/** Before Kafka 3.7, a topic with fewer replicas than its minimum takes no write with acks=all (KAFKA-15583). */
function doubtUnwritable(config: unknown): readonly string[] {
  const kafka = partAt(config, ["kafka"]) as KafkaConfig | undefined
  if (kafka === undefined || kafka.minInsyncReplicasLimit === "atMostReplicas") return []
  return Object.entries(kafka.topics)
    .filter(([, { minInsyncReplicas, replicationFactor }]) => minInsyncReplicas > replicationFactor)
    .map(
      ([name, { minInsyncReplicas, replicationFactor }]) =>
        `${name} never takes a write with acks=all, because min.insync.replicas=${minInsyncReplicas} exceeds its replication factor of ${replicationFactor}`,
    )
}

const diskLoss = "a-lost-disk-costs-an-acknowledged-record"

/** The guarantee for acknowledged records has exemptions, which `survive` reports as losses. */
function withRemainingLosses(checked: CheckResult): CheckResult {
  const { scenario, properties, verdict } = checked
  const remaining = `Any cluster can lose a record with acks=1, or if brokers lose a disk or their unflushed writes at the wrong moment. --goal ${diskLoss} looks for that.`
  const notes = [
    // The short report of a pass leaves out what the scenario is about.
    ...(verdict === "passed" ? [`Covered: ${scenario.about.replace(/^T/, "t")}`] : []),
    ...scenario.notes,
    ...(partAt(scenario.config, ["kafka"]) === undefined ? [] : [remaining]),
  ]
  const qualify = (one: Property<object>): Property<object> =>
    one.name.startsWith("acknowledged-records-") && one.title !== undefined
      ? { ...one, title: "records with acks=all survive while no broker loses data on its disk" }
      : one
  return { ...checked, properties: properties.map(qualify), scenario: { ...scenario, notes } }
}

/** The result of a search, with a loss as its counterexample. */
function withLoss(checked: CheckResult, { trace, step, says }: SettingsLoss): CheckResult {
  const { property, config, model, data, incident } = trace
  const { scenario, report, properties } = checked
  const where = { partition: incident.ending.lost[0]?.partition }
  const violation = createViolation({ property: property.name, where }, data.steps.slice(0, step), { shortest: null })
  const found = {
    verdict: "violated",
    violation,
    ...(report.engine === "exhaustive" && { violations: [violation] }),
  } as const
  return {
    ...checked,
    verdict: "violated",
    changed: [],
    doubts: [],
    unused: undefined,
    scenario: { ...scenario, config, model, notes: [...scenario.notes, `The settings allow the loss below. ${says}`] },
    properties: [...properties.filter(({ name }) => name !== property.name), property],
    report: { ...report, ...found },
  }
}
