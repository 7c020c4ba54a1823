import { expect, test } from "vitest"
import { faultPlans } from "./plans.ts"

test("faultPlans rejects an unknown option and an unknown fault", () => {
  expect(() => faultPlans({ sede: 1 } as never)).toThrow("faultPlans: expected a known option, found sede")
  expect(() => faultPlans({ faults: ["kil" as never] })).toThrow("did you mean kill?")
})
