import * as z from "zod"
import { most } from "../budgets.ts"
import { upTo } from "../up-to.ts"
import { brokerProcess, clientProcess } from "./names.ts"

/** The budgets that both modes have: how often each fault and change can happen in one run. Healing has no budget. */
export const sharedBudgets = z.strictObject({
  sessionExpiries: most(1, "The session of a running broker expires"),
  cuts: most(2, "A network partition blocks the link between two processes in one direction"),
  brokerCrashes: most(2, "A broker crashes"),
  controlledShutdowns: most(0, "A broker does a controlled shutdown, which moves its leaderships first"),
  lostTails: most(0, "A broker restarts without the last record of each log"),
  lostDisks: most(0, "A broker restarts with empty disks"),
  diskFailures: most(
    0,
    "A disk with one replica of a running broker fails. It works again after a restart of the broker.",
  ),
  slowFollowers: most(1, "A leader removes a slow but live follower from the ISR"),
  records: most(4, "A client produces a record"),
  retentions: most(0, "A replica deletes its oldest record by retention. Not with `transactions`."),
  recordDeletions: most(
    0,
    "An administrator deletes the records of a partition up to its high watermark. Not with `transactions`.",
  ),
  offsetLookups: most(0, "A consumer looks up the latest offset of a partition"),
  topicsCreated: most(1, "A topic is created"),
  missingTopicsCreated: most(
    0,
    "A client requests a topic that does not exist, such as one that was deleted, which creates it. Only with `kafka.autoCreateTopics: on`.",
  ),
  topicsDeleted: most(1, "A topic is deleted"),
  topicsExpanded: most(0, "Partitions are added to a topic"),
  configsAltered: most(1, "min.insync.replicas of a topic is changed"),
  preferredElections: most(1, "A preferred leader election runs for a partition"),
  uncleanElections: most(
    0,
    "An administrator requests an unclean election: any live replica can lead a partition that has no leader. The records that it lacks are lost.",
  ),
  reassignments: most(0, "A reassignment of one partition is started or cancelled"),
  brokersAdded: most(0, "A spare broker is added"),
  brokersRemoved: most(0, "A broker is removed permanently"),
})

/** Where runs begin. */
export const start = z
  .enum(["restarted", "settled", "returning", "cold"])
  .default("restarted")
  .describe(
    "The state at the start of a run. `restarted`: a stable cluster in which broker 1 has started last, so it leads no partition before a preferred election. `settled`: a stable cluster whose brokers have started together. `returning`: a stable cluster without broker 1, which has just been started. `cold`: all processes have just been started.",
  )

/** What a cut link does to the messages on it. */
export const inFlight = z
  .enum(["kept", "dropped", "either"])
  .default("either")
  .describe(
    "What happens to in-flight messages in a network partition. `kept`: they arrive once the link works again. `dropped`: they are lost. `either`: both can happen.",
  )

/** The brokers and clients of a configuration, by name. */
export const processesOf = ({
  brokers,
  spareBrokers,
  clients,
}: Readonly<Record<"brokers" | "spareBrokers" | "clients", number>>): readonly string[] => [
  ...upTo(brokers + spareBrokers).map(brokerProcess),
  ...upTo(clients).map(clientProcess),
]
