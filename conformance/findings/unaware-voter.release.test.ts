import { test } from "vitest"
import { unawareVoter } from "./unaware-voter.ts"

test.for([
  { isControl: false, outcome: "nobody is elected" },
  { isControl: true, outcome: "allowed: controller" },
])(
  "after the leader is lost while a voter is added, with control $isControl: $outcome",
  async ({ isControl, outcome }, { expect }) => {
    const { isViolated, result } = await unawareVoter.reproduce({ release: "kafka-4.4.0", say: () => {}, isControl })

    expect(result).toEqual([expect.stringContaining(outcome)])
    expect(isViolated).toBe(!isControl)
  },
)
