import { expect, test } from "vitest"
import { cpuSeconds } from "../../../test/helpers/time.ts"
import { parseText } from "./document.ts"

test("sixty thousand keys are read in reasonable time", () => {
  const text = Array.from({ length: 60_000 }, (_, i) => `k${i}: 1`).join("\n")
  const read = () => expect(Object.keys(parseText(text, "f.yaml").data as object)).toHaveLength(60_000)
  expect(cpuSeconds(read)).toBeLessThan(20)
})
