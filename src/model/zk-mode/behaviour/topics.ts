import { choice } from "../../choice.ts"

/** How topics are expanded and deleted. */
export const topicsBehaviour = {
  topicDeletion: choice(
    ["allReplicas", "liveReplicas"],
    "When the deletion of a topic is complete. `allReplicas`: once all replicas are deleted. `liveReplicas`: without waiting for dead brokers, which is wrong.",
  ),
  topicExpansion: choice(
    ["asked", "written", "writtenWithoutId"],
    "How partitions are added to a topic. `asked`: through the controller, which refuses if the topic is being deleted. `written`: with a tool that writes to ZooKeeper itself (until 3.0). `writtenWithoutId`: with such a tool from before 2.8, which leaves out the topic id (KAFKA-14190).",
  ),
  expansionWrite: choice(
    ["unconditional", "conditional"],
    "How the controller's broker adds partitions on request. `conditional`: it writes the assignment of the topic only if nobody has changed it. `unconditional`: it writes back what it has read before, as all releases do, which can undo a reassignment.",
    { unreleased: "conditional" },
  ),
  expansionInDeletion: choice(
    ["undone", "ignored"],
    "What the controller does with partitions that are added to a topic while it is being deleted. `undone`: it writes the old assignment back. `ignored`: nothing.",
  ),
  statelessReplicas: choice(
    ["deletable", "stuck"],
    "Whether a topic can be deleted if one of its partitions never had a leader. `deletable`: it can. `stuck`: the deletion never ends.",
  ),
  configInLogCreation: choice(
    ["refreshed", "missed"],
    "What becomes of a change of a topic's settings that arrives while a broker creates a log. `refreshed`: the log gets the new settings. `missed`: it keeps the old ones (before KAFKA-8813).",
  ),
}
