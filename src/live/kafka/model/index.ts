import type { StrictModel } from "../../model/feature.ts"
import { classicGroups } from "./groups/classic/index.ts"
import { consumerGroups } from "./groups/consumer/index.ts"
import { committedOffsets } from "./groups/offsets.ts"
import { newGroups } from "./groups/state.ts"
import { ask } from "./operations/index.ts"
import { newPartition, type Offer, type State } from "./state.ts"

/** A healthy Kafka cluster, as one client sees it. Each run has one topic, which begins with two partitions. */
export const kafkaModel: StrictModel<State, Offer> = {
  title: "Kafka",
  features: [committedOffsets, classicGroups, consumerGroups],
  *begin(offer) {
    yield* ask("createTopic", { partitions: 2 }, { says: "create the topic", expect: [], writes: true })
    return { offer, partitions: [newPartition(), newPartition()], records: 0, groups: newGroups() }
  },
}
