import { type Always, always } from "../../src/engine/index.ts"
import { type AsyncIsrConfig, type AsyncIsrState, endOf, highWatermark } from "../../src/model/published/kafka/index.ts"
import { inState } from "../define-situation.ts"

/** The configuration decides how the leader computes its high watermark, and the property uses the same way. */
export const validHighWatermark = (config: Pick<AsyncIsrConfig, "pendingIsr">): Always<AsyncIsrState> =>
  always({
    name: "ValidHighWatermark",
    exercisedBy: inState<AsyncIsrState>(
      "a record below the high watermark",
      (state) => highWatermark(state, config) > 0,
    ),
    says: "All members of the controller's stored ISR have all records below the leader's high watermark",
    cites: ["published.valid-high-watermark", "published.async-high-watermark"],
    broken(state) {
      const least = highWatermark(state, config)
      const replica = state.controller.isr.find((member) => endOf(state, member) < least)
      return replica === undefined ? null : { replica, endOffset: endOf(state, replica), highWatermark: least }
    },
  })
