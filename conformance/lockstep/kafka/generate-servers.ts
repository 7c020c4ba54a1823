import type { ServerEvent } from "../../../src/driver/instance/recording.ts"
import type { Chance } from "../../../src/engine/index.ts"
import {
  hasQuorum,
  type ServerStatus,
  type ServerStatuses,
  upOf,
  whyUnrunnable,
} from "../../../tools/real/cluster/runnable.ts"
import { pickWeighted } from "../chance.ts"

/** The event for each server of a role that has a status. */
const eventsOf = (
  statuses: ServerStatuses,
  is: ServerEvent["is"],
  role: ServerEvent["role"],
  status: ServerStatus,
): readonly ServerEvent[] => statuses[role].flatMap((one, at) => (one === status ? [{ is, role, id: at + 1 }] : []))

/** The events that bring back all servers, the quorum first. */
export const listRecoveries = (statuses: ServerStatuses): readonly ServerEvent[] =>
  (["quorum", "broker"] as const).flatMap((role) => [
    ...eventsOf(statuses, "start", role, "down"),
    ...eventsOf(statuses, "resume", role, "paused"),
  ])

/** The next event of a server. The more brokers are up, the more likely one fails. One stays up, and a lost quorum returns soon. */
export function generateServerEvent(chance: Chance, statuses: ServerStatuses): ServerEvent {
  const spare = upOf(statuses.broker).length - 1
  const down = statuses.broker.filter((status) => status === "down").length
  const quorumRisk = upOf(statuses.quorum).length === 3 ? 3 : 1
  const options = [
    [5 * spare, "kill", "broker", "up"],
    [6 * spare, "stop", "broker", "up"],
    [2 * spare, "pause", "broker", "up"],
    [4 * down, "start", "broker", "down"],
    [4 * down, "start-empty", "broker", "down"],
    [8, "resume", "broker", "paused"],
    [2 * quorumRisk, "kill", "quorum", "up"],
    [quorumRisk, "stop", "quorum", "up"],
    [quorumRisk, "pause", "quorum", "up"],
    [hasQuorum(statuses) ? 5 : 30, "start", "quorum", "down"],
    [hasQuorum(statuses) ? 5 : 30, "resume", "quorum", "paused"],
  ] as const
  const isPlayable = (server: ServerEvent): boolean => whyUnrunnable(statuses, { server }) === undefined
  return pickWeighted(
    chance,
    options.map(([weight, is, role, status]) => [weight, eventsOf(statuses, is, role, status).filter(isPlayable)]),
  )
}
