// The bugs of a release that the events of an incident may trigger, but that the model does not show. The rules list
// them under `hides`.

import { affects, type CatalogueBug, readMentionedBugs } from "../../formats/spec/release-bugs.ts"
import { parseReleaseName } from "../../formats/spec/release-names.ts"
import { joinTruncated } from "../../support/nearest.ts"
import type { IncidentTrace } from "../report/incident-trace.ts"

/** Those of the latest faults come first, and those of requests last. Empty if the incident names no release. */
export function listUnmodelledBugs({ incident, system, model }: IncidentTrace): readonly CatalogueBug[] {
  const { version } = parseReleaseName(incident.plan.settings.release ?? "") ?? {}
  if (version === undefined) return []
  const release =
    system.name === "zookeeper"
      ? ({ product: "zookeeper", version } as const)
      : ({ product: "kafka", version, mode: system.name === "kraft" ? "kraft" : "zookeeper" } as const)
  const taken = new Set(
    incident.steps
      .slice(incident.plan.start.steps.length)
      .map(({ action }) => action)
      .toReversed(),
  )
  const actions = [...taken].flatMap((name) => model.actions.filter((one) => one.name === name))
  const cited = new Set(
    ["fault", "healing", "workload"].flatMap((kind) =>
      actions.flatMap((one) => (one.kind === kind && one.cites) || []),
    ),
  )
  const bugs = readMentionedBugs(incident.plan.options.root, [...cited])
  return [...new Map(bugs.filter((bug) => affects(bug, release)).map((bug) => [bug.id, bug])).values()]
}

export function describeUnmodelledBugs([first, ...more]: readonly CatalogueBug[]): readonly string[] {
  if (first === undefined) return []
  const ids = joinTruncated(
    more.map(({ id }) => id),
    6,
  )
  const others = more.length === 0 ? "" : ` They may also trigger ${ids}, which quorate bugs describes.`
  return [`Not modelled: in this release, these events may trigger ${first.id}. ${first.says}${others}`]
}
