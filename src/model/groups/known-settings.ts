/** Maps the names of Kafka's settings for consumer groups to the model's configuration. */
import { withOtherKeys } from "../broker/known-settings/table.ts"
import { assignorNames } from "./config.ts"

const classes = {
  range: "Range",
  roundrobin: "RoundRobin",
  sticky: "Sticky",
  "cooperative-sticky": "CooperativeSticky",
}

/**
 * The accepted values of partition.assignment.strategy, each with the model's value. An assignor is spelt as Java's
 * class, without or with its package, or by librdkafka's name (the prefix null). It stands alone or in a list of two.
 */
const strategies = ["", "org.apache.kafka.clients.consumer.", null].flatMap((prefix) => {
  const spelled = (name: keyof typeof classes): string =>
    prefix === null ? name : `${prefix}${classes[name]}Assignor`.toLowerCase()
  return assignorNames.flatMap((first) => [
    [spelled(first), first],
    ...assignorNames.flatMap((second) =>
      [",", ", "].map((comma) => [spelled(first) + comma + spelled(second), [first, second]]),
    ),
  ])
})

const ofConsumer = [
  { name: "client", key: "client" },
  { name: "handler", key: "handler" },
  { name: "commitOnRevoke", key: "commitOnRevoke" },
  { name: "group.protocol", key: "protocol" },
  { name: "partition.assignment.strategy", key: "assignors", values: Object.fromEntries(strategies) },
  { name: "enable.auto.commit", key: "autoCommit" },
  { name: "auto.offset.reset", key: "offsetReset" },
]

/** Names without a counterpart, by what decides here instead. */
const decidedElsewhere = {
  "there is no clock; write `handler: slow` if every poll exceeds max.poll.interval.ms, or `budgets.slowPolls` if some do":
    ["max.poll.interval.ms", "max.poll.records"],
  "there is no clock; `budgets.consumerPauses` says how often a consumer can exceed its session timeout": [
    "session.timeout.ms",
    "heartbeat.interval.ms",
  ],
  "there is no clock; an automatic commit can come at any moment at which the client allows it": [
    "auto.commit.interval.ms",
  ],
  "there is no clock; `budgets.offsetExpiries` of the model consumer-groups says how many offsets can expire": [
    "offsets.retention.minutes",
  ],
  "to commit only what was processed, write `enable.auto.commit: false`": ["enable.auto.offset.store"],
}

/** Kafka's names. Under `group` or `kafka`, the setting of a consumer applies to all that do not have their own. */
const own = [
  {
    name: "group.instance.id",
    in: "consumers.*",
    is: "consumers.*.instanceId",
    says: "write it once for each consumer",
  },
  ...["group", "kafka"].map((part) => ({
    name: "group.max.size",
    in: part,
    is: "group.maxSize",
    says: "write `group.maxSize`",
  })),
  ...["group", "kafka", "consumers.*"].flatMap((part) => [
    ...ofConsumer.map(({ key, ...rest }) => ({
      ...rest,
      in: part,
      is: `consumers.*.${key}`,
      says: `write \`${key}\` of a consumer${key === "assignors" ? `: ${assignorNames.join(", ")}` : ""}`,
    })),
    ...Object.entries(decidedElsewhere).flatMap(([says, names]) => names.map((name) => ({ name, in: part, says }))),
  ]),
]

/** The entries above, and Kafka's other settings, which are accepted but not modelled. */
export const groupSettings = withOtherKeys(own, ["kafka", "group", "consumers.*"])

/** The features that the profile of a release before `since` rejects. A feature is in use if `path` is set, or has `value`. */
export const newerGroupFeatures = [
  {
    path: ["consumers", "*", "assignors"],
    value: "sticky",
    since: "0.11.0.0",
    what: "sticky assignors",
    see: "KIP-54",
  },
  { path: ["group", "maxSize"], since: "2.2.0", what: "limits on a group's size", see: "KIP-389" },
  { path: ["consumers", "*", "instanceId"], since: "2.3.0", what: "static members", see: "KIP-345" },
  {
    path: ["consumers", "*", "assignors"],
    value: "cooperative-sticky",
    since: "2.4.0",
    what: "cooperative rebalances",
    see: "KIP-429",
  },
  {
    path: ["consumers", "*", "protocol"],
    value: "consumer",
    since: "4.0.0",
    what: "groups of this protocol",
    see: "KIP-848",
  },
  {
    path: ["budgets", "delayedAssignments"],
    since: "4.3.0",
    what: "delayed assignments",
    see: "group.consumer.assignment.interval.ms",
  },
]
