// Questions about a whole simulation. Nothing is checked before somebody asks, so `step` pays for none of them.

import type { Where } from "../../engine/index.ts"
import { LossWatch, type RunLosses } from "../../incidents/result/loss-watch.ts"
import type { Loss } from "../../incidents/result/losses.ts"
import type { Trouble } from "../../incidents/result/trouble.ts"
import { listTroubles } from "../../incidents/result/troubles.ts"
import { cached } from "../../support/collections.ts"
import { QuorateError } from "../../support/errors.ts"
import { checkOptionNames } from "../../support/known-options.ts"
import { guaranteesOf } from "./guarantees.ts"
import { clusterSettles, judgeRun } from "./judge-run.ts"
import { attribute } from "./known-bugs.ts"
import { endOf, firstStateOf, forEachStep, linkOf, listLinks, type SimulationLink } from "./links.ts"
import type { Simulation } from "./simulate.ts"

/** Any simulation, whatever its model. */
export type AnySimulation = Pick<Simulation, "result">

function findLossesOf(link: SimulationLink): RunLosses {
  const watch = new LossWatch()
  const chain = listLinks(link)
  watch.see(firstStateOf(chain[0] as SimulationLink))
  for (const one of chain) forEachStep(one, (_, after) => watch.see(after))
  return watch.losses()
}

/**
 * The records that were acknowledged or read, and that the leader or every disk now lacks. Without a leader, those that the last one
 * lacked, or that only an unclean election can bring back. For an ensemble, the committed transactions.
 * With `acks`, only the records that were acknowledged that way. Those of a deleted topic are not lost.
 * @example expect(lostRecords(cluster, { acks: "all" })).toEqual([])
 */
export function lostRecords(
  cluster: AnySimulation,
  options: { readonly acks?: "all" | "1" | 1 } = {},
): readonly Loss[] {
  const link = linkOf(cluster, "lostRecords")
  const { acks } = checkOptionNames("lostRecords", options, { acks: true })
  if (acks !== undefined && (link.prepared.setup.model === "zookeeper" || !["all", "1"].includes(String(acks))))
    throw new QuorateError("USAGE", `lostRecords: acks: expected all or 1 in a Kafka cluster, found ${acks}`)
  const { lost } = findLossesOf(link)
  return acks === undefined ? lost : lost.filter(({ was }) => was === `acknowledged with acks=${acks}`)
}

/** What does not work now: partitions that are offline or below min.insync.replicas, a quorum without a leader, stuck requests. */
export const troublesOf = (cluster: AnySimulation): readonly Trouble[] =>
  listTroubles(endOf(linkOf(cluster, "troublesOf")))

/** A property that some step of a simulation has violated. */
export interface ViolatedInSimulation {
  readonly property: string
  readonly says: string
  readonly where: Where
}

const violations = new WeakMap<SimulationLink, readonly ViolatedInSimulation[]>()

/**
 * The properties of the setup that some step so far has violated, in that order. A liveness property is checked as if all faults
 * were repaired now, and only if no other is violated. A known bug of the release counts only for a property that you have named,
 * or for a safety property whose violation clients see.
 */
export function violationsOf(cluster: AnySimulation): readonly ViolatedInSimulation[] {
  const link = linkOf(cluster, "violationsOf")
  return cached(violations, link, () => {
    const { isMain, context } = guaranteesOf(link.prepared)
    const covers = (property: string): boolean => !isMain(property) && property !== clusterSettles.name
    const { violation } = attribute(link, { bugs: context.plan.knownDefects, covers }, false)
    const isExcused = violation === undefined || violation.fixes.length > 0
    return judgeRun(link)
      .violations.filter(({ property }) => !(isExcused && covers(property)))
      .map(({ property, where }) => ({ property, says: describeProperty(link, property), where }))
  })
}

export const describeProperty = ({ prepared }: SimulationLink, name: string): string =>
  [...guaranteesOf(prepared).properties, clusterSettles].find((one) => one.name === name)?.says ?? ""
