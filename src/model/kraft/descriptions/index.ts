import type { Story } from "../../../engine/index.ts"
import { refusals } from "../../broker/descriptions/deliveries.ts"
import { controllerMessages, toldBy } from "../../broker/descriptions/messages.ts"
import { placeIn } from "../../broker/descriptions/places.ts"
import { withReplacedProcesses } from "../../broker/descriptions/replaced.ts"
import { kafkaDeeds, kafkaStory } from "../../broker/index.ts"
import { networkDeeds } from "../../network/descriptions.ts"
import type { Rules } from "../../rules.ts"
import { combined, deedIn } from "../../story-parts.ts"
import { storedMetadataOf } from "../metadata-in-log.ts"
import { newestVersion } from "../metadata-log.ts"
import { electionStory, quorumStory } from "../quorum/descriptions.ts"
import type { KraftCluster } from "../state.ts"
import { hasLostMetadata, logNews, stuckBrokers } from "./metadata.ts"
import { readingNews, unreadMetadata } from "./reading.ts"
import { deeds, places } from "./words.ts"

/** The timeline shows a decision when the controller makes it. The decision is committed later, or lost. */
const brokers = kafkaStory<KraftCluster>((state) => storedMetadataOf(newestVersion(state).metadata))

/** What a trace of a cluster with KRaft shows: its quorum, the decisions of its controller, and its brokers. */
export const kraftStory = (hasVoters: boolean, rules: Rules = {}): Story<KraftCluster> =>
  withReplacedProcesses(
    combined<KraftCluster>(
      {
        happenings: (_before, _after, step) => [
          ...deedIn(deeds, step),
          ...[networkDeeds[step.action]?.(step.choice as Record<string, unknown>) ?? []].flat(),
        ],
      },
      kafkaDeeds,
      hasVoters ? quorumStory : {},
      hasVoters && !rules.kraftVote && !rules.kraftElectionQuorum ? electionStory : {},
      {
        happenings: (before, after, _step, where) => [
          ...logNews(before, after, where),
          ...readingNews(before, after, where),
          ...refusals(before.controllerChannels, after.controllerChannels, toldBy(after, where)),
        ],
        messages: (state, where) => [
          ...controllerMessages(state.controllerChannels, toldBy(state, where)),
          ...unreadMetadata(state, where),
        ],
        place: (_state, where, property) => placeIn(places, where, property),
        reasons: (state, where, _property, isHealed) => (isHealed ? stuckBrokers(state, where) : []),
      },
      {
        ...brokers,
        // Going back to older metadata elects nobody.
        happenings: (before, after, ...rest) =>
          brokers.happenings(
            hasLostMetadata(before, after) ? { ...before, metadataLog: after.metadataLog } : before,
            after,
            ...rest,
          ),
      },
    ),
  )
