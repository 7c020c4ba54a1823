import type { Faults } from "./types.ts"

/* The faults as commands. The help reads them without loading a server. */

/** The upper-case words stand for the arguments of the fault's method. */
export type FaultCommandUsage = readonly [usage: string, about: string]

/** The commands that a cluster and an ensemble both have. */
export const commonUsages = {
  undo: ["undo [FAULT]", "end one fault that status lists: undo crash 3 (default: the latest)"],
  lose: ["lose", 'only with "at": lose the request or its response'],
  delay: ["delay MS", 'only with "at": delay the request or its response'],
} as const

export const clusterUsages: Readonly<Record<keyof Faults | "error", FaultCommandUsage>> = {
  crash: ["crash BROKER", "kill the broker's process"],
  shutDown: ["stop BROKER", "stop the broker with a controlled shutdown"],
  restart: ["restart BROKER", "restart the broker"],
  loseDisk: ["lose-disk BROKER", "restart the broker with an empty disk"],
  crashController: ["crash-controller [CONTROLLER]", "kill a controller (default: the active one)"],
  restartController: ["restart-controller CONTROLLER", "restart the controller"],
  isolateController: ["isolate-controller [CONTROLLER]", "disconnect a controller from the other controllers"],
  holdBack: ["hold BROKER", "pause replication to the broker"],
  holdLeader: ["hold-leader BROKER", "pause replication from the broker"],
  release: ["release BROKER", "resume replication to and from the broker"],
  moveLeader: ["move PARTITION [BROKER]", "make another ISR member the leader and first replica: move orders-0"],
  moveCoordinator: ["move COORDINATOR [BROKER]", 'move the coordinator of "groups" or "transactions"'],
  electUnclean: ["elect-unclean PARTITION", "elect a replica outside the ISR for a leaderless partition"],
  cut: ["partition-network BROKER PEER", 'disconnect the broker from a broker, "controller" or "clients" (alias: cut)'],
  heal: ["heal", "end all network partitions, and resume all replication"],
  expireBroker: ["expire-broker BROKER", "expire the broker's session with the controller"],
  expireMember: ["expire-member GROUP [MEMBER]", "expire the session of one group member, or of all"],
  expireTransaction: ["expire-transaction ID", "abort the open transaction of this transactional id, as on a timeout"],
  compact: ["compact TOPIC", "roll the segments, and apply the topic's cleanup.policy on each running replica"],
  ...commonUsages,
  error: ["error ERROR", 'only with "at": respond with this error, such as NOT_COORDINATOR or 16'],
}
