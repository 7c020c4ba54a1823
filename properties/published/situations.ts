// What exercises the invariants of the published specifications of Kafka's replication.

import type { PublishedState } from "../../src/model/published/kafka/index.ts"
import { inState } from "../define-situation.ts"

export const electedLeader = inState<PublishedState>("an elected leader", ({ quorum }) => quorum.leader !== null)

export const committedRecord = inState<PublishedState>("a record below a high watermark", ({ replicas }) =>
  Object.values(replicas).some(({ highWatermark }) => highWatermark > 0),
)
