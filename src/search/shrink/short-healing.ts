import { withHealingLimit } from "../../engine/healing.ts"
import { retrace } from "../../engine/index.ts"
import { estimateHealingSteps } from "../../engine/random/sample.ts"
import { cached } from "../../support/collections.ts"
import { type BuiltCluster, type ClusterSpec, requireCluster, type SearchFinding } from "../clusters/build.ts"
import type { SearchContext } from "../context.ts"

/**
 * Shrinks a finding with a limit on each healing, because a cluster that never settles would cost thousands of steps
 * for every candidate. Only the result heals in full. If it recovers after all, the finding stays as it was.
 */
export function withShortHealing(
  context: SearchContext,
  found: SearchFinding,
  shrink: (limited: SearchContext) => SearchFinding,
): SearchFinding {
  const { healing = [], unsettledAfter } = found.violation
  const usual = estimateHealingSteps(requireCluster(context.build, found.spec).model)
  // The limit leaves room for the finding's own healing, unless that never settled.
  const limit = Math.max(usual, unsettledAfter === undefined ? healing.length : 0)
  const limited = new WeakMap<BuiltCluster, BuiltCluster>()
  function build(spec: ClusterSpec): BuiltCluster | undefined {
    const cluster = context.build(spec)
    return cluster && cached(limited, cluster, () => ({ ...cluster, model: withHealingLimit(cluster.model, limit) }))
  }
  const shrunk = shrink({ ...context, build })
  // A healing that has ended at the limit may only have needed more steps, so it is repeated in the model without the
  // limit.
  const { unsettledAfter: cutAfter, ...violation } = shrunk.violation
  if (cutAfter === undefined) return shrunk
  const { model, properties } = requireCluster(context.build, shrunk.spec)
  const inFull = retrace(model, properties, violation)
  return inFull === undefined ? found : { ...shrunk, violation: { ...violation, ...inFull } }
}
