// The model runs the broker and the controller of a combined node as two processes. A simulation has no verdict that
// could be undecided, so it refuses the events after which that would give it a quorum that the real cluster lacks.

import type { ClusterSource } from "../../formats/spec/cluster-source.ts"
import type { DataPlane } from "../../model/broker/index.ts"
import { isUp } from "../../model/broker/liveness.ts"

/** Says what to write instead, if the real quorum is lost in this state. Whoever names a controller decides about them. */
export function describeLostQuorum(
  source: ClusterSource | undefined,
  state: unknown,
  events: readonly unknown[],
): string | undefined {
  const { brokers = [], controllers = 1 } = source?.combined ?? {}
  const down = brokers.filter((id) => !isUp(state as DataPlane, id))
  if (2 * down.length < controllers || down.length === 0 || /-controller/.test(events.join())) return undefined
  // Without a running broker, no client can notice a quorum.
  if (Object.keys((state as DataPlane).brokers).every((id) => !isUp(state as DataPlane, Number(id)))) return undefined
  return `the brokers that are down (${down.join(", ")}) are controllers too, so the real cluster has lost its quorum, and the model has not. List both events, such as ["crash ${down[0]}", "crash-controller ${brokers.indexOf(down[0] ?? 0) + 1}"]`
}
