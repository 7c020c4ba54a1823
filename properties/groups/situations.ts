// What exercises the properties of a consumer group.

import type { Sometimes } from "../../src/engine/property.ts"
import { type GroupModelState, type GroupSetup, latestGroup } from "../../src/model/groups/state.ts"
import { byAction, inState } from "../define-situation.ts"

type State = GroupModelState

const countStarted = ({ consumers }: State): number =>
  Object.values(consumers).filter(({ status }) => status !== "new").length

export const startedConsumer = inState<State>("a consumer that has started", (state) => countStarted(state) > 0)

/** A consumer that joins again can be a second member too. */
export const secondMember = (setup: GroupSetup): Sometimes<State> =>
  inState(
    "a second member",
    (state) => countStarted(state) > 1 || (latestGroup(setup, state)?.group?.members.length ?? 0) > 1,
  )

export const staticMember = (setup: GroupSetup): Sometimes<State> =>
  inState("a static member", (state) =>
    (latestGroup(setup, state)?.group?.members ?? []).some(({ instanceId }) => instanceId != null),
  )

export const firstPosition = inState<State>(
  "a consumer that starts to read a partition",
  ({ history }) => Object.keys(history.firstPositions).length > 0,
)

export const acknowledgedOffset = inState<State>(
  "an acknowledged offset commit",
  ({ history }) => Object.keys(history.acknowledgedOffsets).length > 0,
)

export const ownedPartition = inState<State>("a consumer that owns a partition", ({ consumers }) =>
  Object.values(consumers).some(({ owned }) => owned.length > 0),
)

export const recordToRead = inState<State>("a record in a partition that the group reads", ({ history, ends }) =>
  Object.keys(history.firstPositions).some((partition) => (ends[partition] ?? 0) > 0),
)

export const processedRecord = inState<State>("a processed record", ({ history }) => history.processed.length > 0)

export const subscriptionChange = byAction("a change of a subscription", ["ChangeSubscription"])
