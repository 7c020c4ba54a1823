import type { NodeEvent } from "../../protocol/node-types.ts"
import type { NodeRole, Reach } from "./roles.ts"

interface EventType {
  readonly weight: number
  /** Each run leaves out some types of events at random, but never an essential one. */
  readonly isEssential?: true
  readonly roles: readonly NodeRole[]
  readonly reaches: readonly Reach[]
}

const anyReach = ["none", "one", "majority", "outsiders", "all"] as const
const atLeader = { roles: ["leader"], reaches: anyReach } as const
const crashing = { roles: ["active", "active", "leader", "any"], reaches: ["none"] } as const

/** How often each event is drawn, at which nodes, and how far its messages travel. An entry that a list repeats is likelier. */
export const eventTypes: Readonly<Record<NodeEvent["op"], EventType>> = {
  elect: {
    weight: 10,
    isEssential: true,
    roles: ["outsider", "outsider", "formerLeader", "formerLeader", "any"],
    reaches: ["majority", "outsiders", "outsiders", "all"],
  },
  write: {
    weight: 10,
    isEssential: true,
    roles: ["leader", "leader", "leader", "leader", "staleLeader", "any"],
    reaches: ["none", "one", ...anyReach],
  },
  timeout: { weight: 5, roles: ["leader", "leader", "staleLeader", "candidate", "outsider", "any"], reaches: anyReach },
  deliver: {
    weight: 8,
    roles: ["leader", "leader", "staleLeader", "candidate", "active", "any"],
    reaches: ["none", "all"],
  },
  flush: { weight: 2, roles: ["leader", "active", "any"], reaches: ["one", "one", "majority", "all"] },
  disconnect: { weight: 8, roles: ["leader", "leader", "active", "any"], reaches: ["one", "all", "all"] },
  wait: { weight: 1, roles: ["leader", "any"], reaches: anyReach },
  read: { weight: 4, roles: ["leader", "staleLeader", "any", "any"], reaches: anyReach },
  crash: { weight: 3, ...crashing },
  powerLoss: { weight: 3, ...crashing },
  snapshot: { weight: 3, roles: ["leader", "leader", "any"], reaches: ["none"] },
  transferLeadership: { weight: 1, ...atLeader },
  addVoter: { weight: 2, ...atLeader },
  removeVoter: { weight: 2, ...atLeader },
  changeVoters: { weight: 2, ...atLeader },
  addLearner: { weight: 1, ...atLeader },
  customStep: { weight: 2, roles: ["outsider", "active", "any"], reaches: anyReach },
  hold: { weight: 3, roles: ["leader", "outsider", "any"], reaches: ["none"] },
  release: { weight: 3, roles: ["any"], reaches: anyReach },
  recover: { weight: 0.3, roles: ["any"], reaches: ["majority", "outsiders", "all"] },
}
