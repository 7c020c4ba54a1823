import {
  type GroupConsumerSettings,
  type GroupsConfig,
  isCooperative,
  listPartitions,
  shareAssignor,
} from "../../src/model/groups/config.ts"
import { definePrecondition, type Preconditions } from "./precondition.ts"

const allOf = ({ consumers }: GroupsConfig): readonly GroupConsumerSettings[] => Object.values(consumers)
const firstOf = (config: GroupsConfig): readonly GroupConsumerSettings[] =>
  allOf(config).filter(({ starts }) => starts === "first")
const isClassic = ({ protocol }: GroupConsumerSettings): boolean => protocol === "classic"
const maySkip = (config: GroupsConfig): boolean =>
  allOf(config).some((one) => one.offsetReset === "latest" || (one.client === "librdkafka" && one.autoCommit))
const hasTwo = (config: GroupsConfig): boolean =>
  firstOf(config).filter(({ topics }) => topics === undefined).length > 1
const startsClassic = (config: GroupsConfig): boolean => firstOf(config).length > 0 && firstOf(config).every(isClassic)

export const consumerGroupPreconditions: Preconditions<GroupsConfig> = {
  "groups-skip-nothing": definePrecondition(
    "in a consumer group, auto.offset.reset=earliest and no librdkafka auto-commit",
    (config) => !maySkip(config),
  ),
  "a-group-skips-a-record": definePrecondition(
    "a record, and auto.offset.reset=latest or librdkafka's auto-commit",
    (config) => config.budgets.records > 0 && maySkip(config),
  ),
  "a-consumer-fails-on-assignors": definePrecondition(
    "classic consumers that share no assignor",
    (config) => !shareAssignor(config),
  ),
  "a-consumer-fails-on-group-size": definePrecondition("group.max.size", ({ group }) => group.maxSize !== undefined),
  "a-consumer-fails-on-its-instance-id": definePrecondition("a static member", (config) =>
    allOf(config).some(({ instanceId }) => instanceId !== undefined),
  ),
  "clean-handover": definePrecondition("`commitOnRevoke` in each cooperative consumer with auto-commit", (config) =>
    allOf(config).every((one) => !isCooperative(one) || !one.autoCommit || one.commitOnRevoke),
  ),
  "a-partition-changes-its-owner": definePrecondition(
    "two consumers, and one that closes or crashes",
    (config) => hasTwo(config) && config.budgets.consumerCloses + config.budgets.consumerCrashes > 0,
  ),
  "two-consumers-own-a-partition": definePrecondition(
    "two consumers, and a pause",
    (config) => hasTwo(config) && config.budgets.consumerPauses > 0,
  ),
  "a-removed-member-returns": definePrecondition(
    "two classic consumers, a pause, and a coordinator change on one log",
    (config) =>
      hasTwo(config) &&
      startsClassic(config) &&
      config.group.grain === "log" &&
      config.budgets.consumerPauses > 0 &&
      config.budgets.coordinatorChanges > 0 &&
      !config.prompt.includes("heartbeats"),
  ),
  "a-group-offset-falls": definePrecondition(
    "a single partition, two records, and a late request",
    (config) =>
      firstOf(config).length > 0 &&
      listPartitions(config).length === 1 &&
      config.budgets.records > 1 &&
      config.budgets.lateRequests > 0 &&
      !config.prompt.includes("requests"),
  ),
  "a-stable-group-leaves-a-partition-unread": definePrecondition(
    "a classic consumer that crashes",
    (config) => startsClassic(config) && config.budgets.consumerCrashes > 0,
  ),
  "a-record-is-processed-again": definePrecondition(
    "two consumers with auto.offset.reset=earliest, a record, and a crash",
    (config) =>
      hasTwo(config) &&
      !maySkip(config) &&
      config.budgets.records > 0 &&
      config.budgets.consumerCrashes > 0 &&
      !config.prompt.includes("requests"),
  ),
  "a-group-changes-its-protocol": definePrecondition(
    "a classic group, and a dynamic KIP-848 consumer that starts later",
    (config) =>
      startsClassic(config) &&
      allOf(config).some((one) => !isClassic(one) && one.instanceId === undefined) &&
      config.budgets.consumerStarts > 0,
  ),
}
