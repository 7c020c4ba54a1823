import { killBroker2, type LockOutScript, startBroker2 } from "./lock-out.ts"

/** The controller tries to elect a last known leader whose replica a cancellation has removed. */
export const removedLastLeader: LockOutScript = {
  says: "Real Kafka locks out a broker after a reassignment away from it is cancelled.",
  control: "the same steps without the cancellation, and the broker registers",
  steps: [
    {
      says: "a topic is created that allows unclean elections",
      event: { is: "create", assignment: [[2]], minInsyncReplicas: 1, uncleanElection: true },
    },
    killBroker2,
    { says: "the partition is reassigned to broker 1", event: { is: "reassign", replicas: [1] } },
    { says: "an unclean election is requested", event: { is: "elect-unclean" } },
    { says: "the reassignment is cancelled", event: { is: "cancel" }, isTrigger: true },
    startBroker2,
  ],
  error: "is not assigned to this partition",
}
