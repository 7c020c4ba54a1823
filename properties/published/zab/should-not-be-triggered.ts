import { always } from "../../../src/engine/index.ts"
import type { ZabState } from "../../../src/model/published/zab/index.ts"
import { receivedMessage } from "./situations.ts"

/** The module calls it DuringActionCheck, and its documentation ShouldNotBeTriggered. */
export const shouldNotBeTriggered = always<ZabState>({
  name: "ShouldNotBeTriggered",
  exercisedBy: receivedMessage,
  says: "No server receives a message that does not fit its phase or its history",
  cites: ["published.zab-should-not-be-triggered"],
  broken({ violatedInvariants }) {
    const what = Object.entries(violatedInvariants).find(([, isViolated]) => isViolated)
    return what === undefined ? null : { what: what[0] }
  },
})
