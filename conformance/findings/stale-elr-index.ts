import { killBroker2, type LockOutScript, startBroker2 } from "./lock-out.ts"

/** The controller's index of eligible replicas keeps a deleted topic, because its ELR was cleared before. */
export const staleElrIndex: LockOutScript = {
  says: "Real Kafka locks out a broker that was down while a topic got another min.insync.replicas and was deleted.",
  control: "the same steps without the change of min.insync.replicas, and the broker registers",
  steps: [
    {
      says: "a topic is created with min.insync.replicas=2",
      event: { is: "create", assignment: [[1, 2]], minInsyncReplicas: 2, uncleanElection: false },
    },
    killBroker2,
    { says: "min.insync.replicas is set to 1", event: { is: "configure", minInsyncReplicas: 1 }, isTrigger: true },
    { says: "the topic is deleted", event: { is: "delete" } },
    startBroker2,
  ],
  error: "existed in isrMembers, but not in the topics map",
}
