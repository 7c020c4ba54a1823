import type { Story } from "../../../engine/index.ts"
import { describeRejections } from "../../broker/descriptions/deliveries.ts"
import { describeControllerMessages, newPartitionFilter } from "../../broker/descriptions/messages.ts"
import { withReplacedProcesses } from "../../broker/descriptions/replaced.ts"
import { fillViolationTemplate } from "../../broker/descriptions/violations.ts"
import { createKafkaTimeline, kafkaStepDescriptions } from "../../broker/index.ts"
import { networkDescriptions } from "../../network/descriptions.ts"
import type { Rules } from "../../rules.ts"
import { combineTimelines, describeAction } from "../../timeline-parts.ts"
import { toStoredMetadata } from "../metadata-in-log.ts"
import { newestVersion } from "../metadata-log.ts"
import { electionTimeline, quorumColumns, quorumTimeline } from "../quorum/descriptions.ts"
import type { KraftCluster } from "../state.ts"
import { describeMetadataLog, explainStuckBrokers, hasLostMetadata } from "./metadata.ts"
import { describeMetadataReads, describeUnreadMetadata } from "./reading.ts"
import { actionDescriptions, violationTemplates } from "./templates.ts"

/**
 * The part about brokers reads the newest metadata, so the timeline shows a decision when the controller makes it, even
 * though the decision may later be lost instead of committed.
 */
const brokers = createKafkaTimeline<KraftCluster>((state) => toStoredMetadata(newestVersion(state).metadata))

/** What a trace of a cluster with KRaft shows: its quorum, the decisions of its controller, and its brokers. */
export const createKraftTimeline = (hasVoters: boolean, rules: Rules = {}): Story<KraftCluster> =>
  withReplacedProcesses(
    combineTimelines<KraftCluster>(
      {
        happenings: (_before, _after, step) => [
          ...describeAction(actionDescriptions, step),
          ...[networkDescriptions[step.action]?.(step.choice as Record<string, unknown>) ?? []].flat(),
        ],
      },
      kafkaStepDescriptions,
      hasVoters ? quorumTimeline : {},
      // This part explains why nobody is elected. It counts majorities, so it is left out if a user has replaced those
      // rules.
      hasVoters && !rules.kraftVote && !rules.kraftElectionQuorum ? electionTimeline : {},
      {
        happenings: (before, after, _step, where) => [
          ...describeMetadataLog(before, after, where),
          ...describeMetadataReads(before, after, where),
          ...describeRejections(before.controllerChannels, after.controllerChannels, newPartitionFilter(after, where)),
        ],
        messages: (state, where) => [
          ...describeControllerMessages(state.controllerChannels, newPartitionFilter(state, where)),
          ...describeUnreadMetadata(state, where),
        ],
        place: (_state, where, property) => fillViolationTemplate(violationTemplates, where, property),
        reasons: (state, where, _property, isHealed) => (isHealed ? explainStuckBrokers(state, where) : []),
      },
      {
        ...brokers,
        // A failover that loses metadata brings back earlier leaders, which must not be described as an election.
        happenings: (before, after, ...rest) =>
          brokers.happenings(
            hasLostMetadata(before, after) ? { ...before, metadataLog: after.metadataLog } : before,
            after,
            ...rest,
          ),
      },
      hasVoters ? quorumColumns : {},
    ),
  )
