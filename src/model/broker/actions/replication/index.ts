import type { Action } from "../../../../engine/model.ts"
import type { Kafka } from "../../config.ts"
import type { DataPlane } from "../../state.ts"
import { fetchActions, retryFetchAction } from "./fetch.ts"
import { listOffsetsActions } from "./list-offsets.ts"
import { offsetsForLeaderEpochActions } from "./offsets-for-leader-epoch.ts"
import { postponedTruncationActions } from "./postponed-truncation.ts"
import { shrinkIsrActions } from "./shrink-isr.ts"

/** How records get from leaders to followers, and how leaders remove followers that fall behind from the ISR. */
export const replicationActions = (kafka: Kafka): Action<DataPlane>[] => [
  ...fetchActions(kafka),
  ...postponedTruncationActions(kafka),
  ...offsetsForLeaderEpochActions(kafka),
  ...listOffsetsActions(kafka),
  retryFetchAction(kafka),
  ...shrinkIsrActions(kafka),
]
