import type { ReplaceableRule } from "../src/formats/spec/system.ts"
import type { Rules } from "../src/model/rules.ts"

type ReplaceableRules = Partial<Record<keyof Rules, ReplaceableRule>>

export const brokerRules = {
  highWatermark: { restatedBy: [] },
  acknowledge: { restatedBy: [], needs: "a record with acks=all" },
  joinIsr: { restatedBy: [], needs: "a follower outside the ISR, as after a broker crash" },
  electLeader: { restatedBy: [], needs: "an election, as after a broker crash" },
  truncate: { restatedBy: [], needs: "a record, and a leader change" },
} satisfies ReplaceableRules
