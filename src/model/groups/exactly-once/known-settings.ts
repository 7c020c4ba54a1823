/** Maps the names of Kafka's settings to the configuration of the model `exactly-once`. */
import { withOtherKeys } from "../../broker/known-settings/table.ts"
import { settingsOnOneLog } from "../../transactions/known-settings.ts"
import { groupSettings } from "../known-settings.ts"

const ofGroup = [
  "group.protocol",
  "group.instance.id",
  "group.max.size",
  "partition.assignment.strategy",
  "session.timeout.ms",
  "heartbeat.interval.ms",
]

/** The settings that a user cannot change in this model, each with the reason. */
const fixed = {
  "enable.auto.commit": "the application commits its offsets only in transactions",
  "auto.offset.reset": "the application starts at the earliest record",
  "isolation.level": "the output is always read with read_committed",
  "max.poll.interval.ms": "there is no clock; `budgets.slowPolls` says how often a transaction exceeds it",
}

/** Kafka's names, as far as the application leaves them open. */
const own = [
  ...groupSettings.filter(({ name }) => ofGroup.includes(name)),
  ...settingsOnOneLog.filter(({ name }) => name.startsWith("transaction.")),
  { name: "listener", in: "group", is: "consumers.*.listener", says: "write `listener` of a consumer" },
  {
    name: "transactional.id",
    in: "consumers.*",
    is: "consumers.*.transactionalId",
    says: "write it once for each consumer",
  },
  ...["group", "kafka", "consumers.*"].flatMap((part) =>
    Object.entries(fixed).map(([name, says]) => ({ name, in: part, says })),
  ),
]

/** The entries above, and Kafka's other settings, which are accepted but not modelled. */
export const exactlyOnceSettings = withOtherKeys(own, ["kafka", "group", "consumers.*"])
