import type { Where } from "../../../engine/property.ts"
import { fillTemplate } from "../../timeline-parts.ts"
import { partitionsIn } from "../coordinator/group.ts"
import { type GroupModelState, type GroupSetup, latestGroup } from "../state.ts"

const violationTemplates: Readonly<Record<string, string>> = {
  "one-holder": "The coordinator has assigned {partition} to both {consumer} and {other}",
  "one-holder-per-epoch": "{partition} has had two owners in epoch {epoch}",
  "members-do-not-overlap": "Consumers {consumer} and {other} are both members, and both own {partition}",
  "only-holders-commit": "Consumer {consumer} has committed an offset of {partition}, which {other} holds",
  "clean-handover": "Consumer {consumer} has processed {record} a second time, although no commit of it failed",
  "polls-return-what-is-owned": "Consumer {consumer} has received a record of {partition}, which it does not own",
  "assigned-is-subscribed": "Consumer {consumer} is assigned {partition}, although it has unsubscribed from that topic",
  "starts-at-the-committed-offset":
    "Consumer {consumer} starts {partition} at offset {position}, which the coordinator did not return",
  "groups-skip-nothing": "The group has gone past {record}, which nobody has processed",
  "acknowledged-offsets-survive": "The coordinator has lost offset {offset} of {partition}",
  "members-are-kept": "Consumer {consumer} {what}, although no fault affected it",
  "consumers-fail-for-a-reason": "Consumer {consumer} has failed with {error}",
  "coordinators-load": "The group has two members with the instance id {instanceId}, so its record cannot be loaded",
  "no-needless-wait":
    "The group has waited for its {timer} timeout, although every consumer that it waited for was alive or had announced that it was leaving",
  "evictions-end": "Consumer {consumer} drops out of the group while it handles {record}, as in the previous round",
  "groups-settle": "{what}",
}

/** Undefined for a property without a template, because `where` has no field that could fill `{none}`. */
export const describeGroupViolation = (where: Where, property: string): string | undefined =>
  fillTemplate(violationTemplates[property] ?? "{none}", where)

/** The cause and the fix, where a user's own settings violate a property. */
export function explainGroupViolation(
  setup: GroupSetup,
  state: GroupModelState,
  where: Where,
  property: string,
): readonly string[] {
  const { consumers } = setup.config
  if (property === "evictions-end")
    return [
      "The handler is so slow that the consumer is out of the group before it can commit. The next owner gets the same record, so with such handlers the group rebalances forever.",
      consumers[String(where.consumer)]?.client === "kafkajs"
        ? "Fix: call heartbeat() in the handler, or raise sessionTimeout. To check that: --set handler=quick"
        : "Fix: raise max.poll.interval.ms above the time needed to process one poll's records, or lower max.poll.records. To check that: --set handler=quick",
    ]
  const isUnowned = partitionsIn(state.ends).some((partition) => where.what === describeUnowned(partition))
  if (property === "groups-settle" && isUnowned && hasMixedKafkajs(setup, state))
    return [
      "A kafkajs leader assigns only its own topics, and to all members. Each member ignores the topics that it has not subscribed to.",
      "Fix: subscribe all members to the same topics, or use one group id for each subscription.",
    ]
  if (property !== "groups-skip-nothing") return []
  const isCommitted = String(where.partition) in (latestGroup(setup, state)?.offsets ?? {})
  const all = Object.values(consumers)
  if (isCommitted && all.some(({ client, autoCommit }) => client === "librdkafka" && autoCommit))
    return [
      "librdkafka stores an offset when it delivers the record, and commits it in the background. The handler had not finished.",
      "Fix: set enable.auto.offset.store=false, and store each offset after processing its record. Or commit manually: --set enable.auto.commit=false",
    ]
  if (state.history.acknowledgedOffsets[String(where.partition)] === -1)
    return [
      "The committed offset had expired, so the partition's next owner applied auto.offset.reset.",
      "Fix: raise offsets.retention.minutes above the group's longest downtime, or start at the beginning: --set auto.offset.reset=earliest",
    ]
  return all.some(({ offsetReset }) => offsetReset === "latest")
    ? [
        "The group had no committed offset yet, so the partition's next owner started at its end (auto.offset.reset=latest).",
        "Fix: commit the position as soon as a partition is assigned, or start at the beginning: --set auto.offset.reset=earliest",
      ]
    : []
}

/** One of the locations of a violation of `groups-settle`. */
export const describeUnowned = (partition: string): string =>
  `Nobody owns ${partition}, although a member subscribes to it`

function hasMixedKafkajs({ names, config }: GroupSetup, { consumers }: GroupModelState): boolean {
  const running = names.filter(
    (name) => config.consumers[name]?.client === "kafkajs" && consumers[name]?.status === "running",
  )
  return new Set(running.map((name) => consumers[name]?.topics.join())).size > 1
}
