// What exercises the invariants of the published specification of the KRaft quorum.

import type { KraftState } from "../../../src/model/published/kraft/index.ts"
import { inState, inStep } from "../../define-situation.ts"
import { leadersOf } from "./servers.ts"

export const electedLeader = inState<KraftState>("an elected leader", (state) => leadersOf(state).length > 0)

export const roleChange = inStep<KraftState>("a server that changes its role", (before, after) =>
  Object.entries(after.servers).some(([id, { state }]) => state !== before.servers[Number(id)]?.state),
)

export const committedRecord = inState<KraftState>("a committed record", ({ servers }) =>
  Object.values(servers).some(({ highWatermark }) => highWatermark > 0),
)
