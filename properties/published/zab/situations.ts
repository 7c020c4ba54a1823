// What exercises the invariants of the published specification of Zab.

import type { Sometimes } from "../../../src/engine/index.ts"
import type { ZabState } from "../../../src/model/published/zab/index.ts"
import { inState, inStep } from "../../define-situation.ts"

const delivered = (says: string, count: number): Sometimes<ZabState> =>
  inState(says, ({ servers }) => Object.values(servers).some(({ lastCommitted }) => lastCommitted.index >= count))

export const deliveredTransaction = delivered("a delivered transaction", 1)

export const secondTransaction = delivered("a server that delivers two transactions", 2)

export const establishedLeader = inState<ZabState>("an established leader", ({ epochLeader }) =>
  Object.values(epochLeader).some((leaders) => leaders.length > 0),
)

/** The specification has no `prompt`, so each message is received in a step of its own. */
export const receivedMessage = inStep<ZabState>("a server that receives a message", (_, __, { action }) =>
  /^(Leader|Follower)Process(?!Request)/.test(action),
)
